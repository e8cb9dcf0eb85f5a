package io.quorate.it.support.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.Eventually;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/**
 * Reads random keys from every node until stopped, with one client per node, and records the
 * results: {@code local} reads from each node, and {@code confirmed} reads from possible leaders. A
 * node that does not respond is retried.
 */
public final class ReadLoad implements AutoCloseable {

  /** How long to wait for a node that is paused or cut off. */
  private static final Duration LIMIT = Duration.ofSeconds(2);

  private static final int KEYS_PER_BATCH = 10;
  private static final long PAUSE_NANOS = 50_000_000;
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(20);

  private final WriteLoad.Shape shape;
  private final History history;
  private final LoadThreads clients = new LoadThreads();

  /** Local reads recorded, by the node's name. */
  private final Map<String, AtomicInteger> readCounts = new LinkedHashMap<>();

  private volatile boolean anyConfirmed;

  private ReadLoad(WriteLoad.Shape shape, History history) {
    this.shape = shape;
    this.history = history;
  }

  /**
   * Starts to read from all nodes of the cluster.
   *
   * @param shape whose keys are read
   */
  public static ReadLoad start(Cluster cluster, WriteLoad.Shape shape, History history) {
    return start(cluster.nodes(), shape, history, node -> node == cluster.leader());
  }

  /** Sends confirmed reads to every node, because any may become the leader. */
  public static ReadLoad ofAnyLeader(Cluster cluster, WriteLoad.Shape shape, History history) {
    return ofAnyLeader(cluster.nodes(), shape, history);
  }

  /** The same, for nodes that may join or leave the cluster. */
  public static ReadLoad ofAnyLeader(
      List<? extends NodeAddress> nodes, WriteLoad.Shape shape, History history) {
    return start(nodes, shape, history, node -> true);
  }

  private static ReadLoad start(
      List<? extends NodeAddress> nodes,
      WriteLoad.Shape shape,
      History history,
      Predicate<NodeAddress> mayLead) {
    ReadLoad readers = new ReadLoad(shape, history);
    nodes.forEach(node -> readers.readCounts.put(node.name(), new AtomicInteger()));
    for (NodeAddress node : nodes) {
      boolean leads = mayLead.test(node);
      SplittableRandom random = new SplittableRandom(shape.seed() - 1 - readers.clients.count());
      readers.clients.start(() -> readers.poll(node, leads, random));
    }
    return readers;
  }

  private void poll(NodeAddress node, boolean leads, SplittableRandom random) {
    Batch batch = new Batch("", new ArrayList<>());
    var reader = new RecordingReader(node, LIMIT, history);
    boolean last;
    do {
      last = clients.isStopping();
      try {
        batch = next(batch, node, reader, leads, random, last);
      } catch (UncheckedIOException noResponse) {
        // Expected of a node that is down, paused or cut off: there is nothing to record.
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    } while (!last);
  }

  /** Local reads since the node reported this incarnation and epoch. They are not recorded yet. */
  private record Batch(String incarnation, List<Operation> local) {}

  /**
   * Records local reads only if the node reports the same incarnation and epoch before and after
   * them, however long it is unavailable in between. Otherwise the reads cannot be attributed to an
   * incarnation, and are dropped.
   *
   * @param before the previous reads, which are recorded here or dropped
   * @param last whether this is the final call, which reads nothing new
   * @return what was read
   */
  private Batch next(
      Batch before,
      NodeAddress node,
      RecordingReader reader,
      boolean leads,
      SplittableRandom random,
      boolean last) {
    String incarnation = reader.incarnation().orElse("");
    if (incarnation.equals(before.incarnation())) {
      before.local().forEach(history::add);
      readCountOf(node).addAndGet(before.local().size());
    }
    before.local().clear();
    Batch batch = new Batch(incarnation, new ArrayList<>());
    if (!last) {
      try {
        read(batch, reader, leads, random);
      } catch (UncheckedIOException noResponse) {
        // The reads so far remain valid.
      }
    }
    return batch;
  }

  /** Confirmed reads must be linearizable whatever the node says about itself. */
  private void read(Batch batch, RecordingReader reader, boolean leads, SplittableRandom random) {
    for (int count = 0; count < KEYS_PER_BATCH && !clients.isStopping(); count++) {
      String key = shape.key(random);
      if (!batch.incarnation().isEmpty()) {
        reader.read(key, Kind.LOCAL_READ, batch.incarnation()).ifPresent(batch.local()::add);
      }
      if (leads) {
        reader.read(key, Kind.CONFIRMED_READ, batch.incarnation()).ifPresent(this::addConfirmed);
      }
    }
  }

  private void addConfirmed(Operation read) {
    history.add(read);
    anyConfirmed = true;
  }

  private AtomicInteger readCountOf(NodeAddress node) {
    return Objects.requireNonNull(readCounts.get(node.name()));
  }

  /** Waits until the node has served {@code more} further local reads. */
  public void awaitReads(NodeAddress node, int more) {
    AtomicInteger count = readCountOf(node);
    int before = count.get();
    Eventually.asserted(
        () ->
            assertThat(count.get())
                .as("local reads of %s", node.name())
                .isGreaterThanOrEqualTo(before + more));
  }

  /**
   * Stops the clients after their current reads. Asserts that every node has served at least one
   * read, and a leader a confirmed one: a history without reads breaks no promise.
   */
  public void stop() {
    stop(Eventually.LIMIT);
  }

  /**
   * @param limit how long to wait for the first confirmed read
   */
  void stop(Duration limit) {
    Eventually.asserted(limit, () -> assertThat(anyConfirmed).as("any confirmed read").isTrue());
    clients.requestStop();
    clients.await(STOP_TIMEOUT);
    readCounts.forEach(
        (node, reads) -> assertThat(reads.get()).as("reads of %s", node).isPositive());
  }

  @Override
  public void close() {
    clients.close();
  }
}
