package io.quorate.it.strain;

import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.LoadThreads;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.awaitility.core.ConditionTimeoutException;

/**
 * Adds strains one by one, holds all of them, ends them, and checks the cluster. Meanwhile, small
 * writes and reads are recorded in a history, and a client holds a lock.
 */
final class Round implements AutoCloseable {

  private static final Duration POLL = Duration.ofMillis(100);
  private static final int HISTORY_KEYS = 100;

  private final int number;
  private final StrainedCluster cluster;
  private final SplittableRandom random;
  private final LoadThreads clients = new LoadThreads();
  private final long startNanos = System.nanoTime();

  /** The nodes as the round began, with the leader first. */
  private final List<NodeMonitor> nodes;

  private final Victims victims;
  private final LockChecker lockChecker;
  private final LockHolder lock;

  Round(int number, StrainedCluster cluster, SplittableRandom random) {
    this.number = number;
    this.cluster = cluster;
    this.random = random;
    this.nodes = cluster.settle().nodes().stream().map(cluster::monitorOf).toList();
    this.victims = new Victims(nodes, random);
    this.lockChecker = new LockChecker(victims::areMinority);
    this.lock = new LockHolder(cluster, lockChecker);
  }

  void run(Set<StrainKind> kinds, Duration hold) {
    History history = new History();
    WriteLoad.Shape shape =
        new WriteLoad.Shape(
            prefix("history"), HISTORY_KEYS, 1, Long.MAX_VALUE, List.of(), 0, random.nextLong());

    List<Strain> strains = new ArrayList<>();
    try (WriteLoad writer = WriteLoad.start(cluster.client(), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster.nodes(), shape, history)) {
      writer.awaitConfirmed(HISTORY_KEYS);
      lock.start();
      kinds.forEach(kind -> strains.add(add(kind)));
      log("holding for " + hold.toSeconds() + " s");
      long end = System.nanoTime() + hold.toNanos();
      await(
          "the end of the round",
          hold.plus(StrainedCluster.LIMIT),
          () -> System.nanoTime() - end > 0);
      endStrains();
      log("strains have ended; statuses of large writes: " + cluster.largeValues().takeStatuses());
      cluster.awaitServing(StrainedCluster.LIMIT);
      lock.stop();
      writer.stop();
      readers.stop();
      log(
          "serving; "
              + writer.versions().size()
              + " small writes were confirmed, and "
              + writer.failures().size()
              + " failed");
    } finally {
      log(lockChecker.summary());
    }
    lockChecker.assertNoViolation();
    Replicas.assertConvergedUnderAnyLeader(cluster.settle());
    HistoryAssertions.assertConsistent(cluster.nodes(), history);
    cluster.ledger().assertHeldBy(cluster.nodes());
    cluster.ledger().forgetFinalValues();
    // Last first: a full store has no space for the delete of a key that it lacks.
    Collections.reverse(strains);
    strains.forEach(Strain::cleanUp);
    cluster.assertNoViolation();
    log("checked");
  }

  private Strain add(StrainKind kind) {
    if (kind == StrainKind.NEARLY_FULL_DISK) {
      lockChecker.onDiskLimited();
    }
    Strain strain = kind.create(this);
    log(kind + ": " + strain.start());
    try {
      await(kind + " takes effect", StrainedCluster.LIMIT, strain::hasTakenEffect);
    } catch (ConditionTimeoutException noEffect) {
      endStrains(); // Throws the failure of a client, if that is the cause.
      throw noEffect;
    }
    return strain;
  }

  /** Waits for the condition, but fails at once if a monitor or the lock's checker objects. */
  private void await(String what, Duration limit, BooleanSupplier condition) {
    Eventually.present(limit, what, () -> hasViolation() || condition.getAsBoolean() ? what : null);
    cluster.assertNoViolation();
    lockChecker.assertNoViolation();
  }

  private boolean hasViolation() {
    return !cluster.violations().isEmpty() || lockChecker.hasViolation();
  }

  private void endStrains() {
    clients.requestStop();
    cluster.throttles().liftAll();
    clients.await(StrainedCluster.LIMIT);
    cluster.throttles().liftAll(); // A client may have set a limit as it stopped.
  }

  private void log(String line) {
    long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
    System.out.println("  " + seconds + " s: " + line);
  }

  StrainedCluster cluster() {
    return cluster;
  }

  /** The source of a strain's parameters. Only for the thread that runs the round. */
  SplittableRandom random() {
    return random;
  }

  /** A prefix of keys that no other round uses. */
  String prefix(String name) {
    return name + "/" + number + "/";
  }

  Victims victims() {
    return victims;
  }

  LockHolder lock() {
    return lock;
  }

  /** The node's name, and its role as the round began. */
  String describe(NodeMonitor node) {
    String role = nodes.indexOf(node) == 0 ? "the leader" : "a follower";
    return role + " (" + node.node().id() + ")";
  }

  /** Starts clients that repeat the step until the strains end, also if a node does not respond. */
  void repeat(int clientCount, Runnable step) {
    for (int client = 0; client < clientCount; client++) {
      clients.start(
          () -> {
            while (!isEnding()) {
              try {
                step.run();
              } catch (UncheckedIOException noResponse) {
                pause(POLL);
              }
            }
          });
    }
  }

  boolean isEnding() {
    return clients.isStopping();
  }

  /** Pauses a client, but not beyond the end of the strains. */
  void pause(Duration duration) {
    long end = System.nanoTime() + duration.toNanos();
    while (!isEnding() && System.nanoTime() - end < 0) {
      LockSupport.parkNanos(Math.min(POLL.toNanos(), end - System.nanoTime()));
    }
  }

  /** Whether the write was confirmed. If not, pauses the client briefly. */
  boolean succeeded(WriteResult result) {
    if (result.status() != 200) {
      pause(POLL);
    }
    return result.status() == 200;
  }

  @Override
  public void close() {
    clients.close();
    lock.close();
    // A client must not start a container after the test has removed them all.
    nodes.forEach(NodeMonitor::awaitPendingStart);
  }
}
