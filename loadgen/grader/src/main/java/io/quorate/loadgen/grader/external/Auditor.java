package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.AgreementCheck;
import io.quorate.loadgen.grader.verdict.ConcurrencyCheck;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.KeyLog;
import io.quorate.loadgen.grader.verdict.Probe;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Gathers the evidence for the verdicts. The measured load is no evidence on what a leader waits
 * for: with a small thread pool, even one client queues behind the replication of its earlier
 * writes.
 */
final class Auditor {
  private static final int PROBES_IN_ALL = 75;
  private static final int MIN_PROBES = 15;

  /** One probe in this many overwrites the key before it. */
  private static final int OVERWRITE_EVERY = 5;

  /**
   * With short delays, faults are rare and writes cheap. Each experiment then lasts this long, up
   * to {@link #MAX_REPEATS}.
   */
  private static final Duration MIN_TIME = Duration.ofSeconds(1);

  private static final int MAX_REPEATS = 100;

  /** Below the backlog of Python's servers, which is 5. */
  private static final int RACERS = 4;

  private static final int MIN_RACES = 2;

  /** For a race's timeline, the nodes are read this often within the longest delay. */
  private static final int READS_PER_DELAY = 8;

  /** After a lone write, a late follower is read this often within the longest delay. */
  private static final int POLLS_PER_DELAY = 30;

  private static final Duration MIN_READ_GAP = Duration.ofMillis(10);

  /** After this many lone writes in a row without a response, the leader is taken to hang. */
  private static final int MAX_UNANSWERED = 3;

  /** A node has crashed if reads get no response for this long. */
  private static final Duration DOWN = Duration.ofSeconds(2);

  private final RunningStore store;
  private final TargetFile file;
  private final StoreClient client;
  private final Settler settler;
  private final Evidence evidence;
  private int unansweredInARow;
  private volatile boolean anyUnanswered;

  Auditor(RunningStore store, Evidence evidence) {
    this.store = store;
    this.evidence = evidence;
    file = store.file;
    client = store.client;
    settler = store.settler;
  }

  private static int probesEach(int quorums) {
    return Math.max(MIN_PROBES, PROBES_IN_ALL / quorums);
  }

  /** The expected duration of {@link #examine}. */
  static double seconds(TargetFile file, int quorums) {
    return Math.max(
        2.0 * MIN_TIME.toSeconds(),
        (probesEach(quorums) + 2 * MIN_RACES + 1) * file.topology().maxMs() / 1e3);
  }

  /** Runs the experiments on the idle store, at its current quorum. */
  void examine() throws TargetException {
    KeyLog log = new KeyLog();
    List<Probe> found = new ArrayList<>();
    List<Probe> overwrites = new ArrayList<>();
    Deadline enough = Deadline.after(MIN_TIME);
    String overwritable = null;
    for (int done = 1; repeats(done - 1, probesEach(evidence.quorums().size()), enough); done++) {
      String old = done % OVERWRITE_EVERY == 0 ? everywhere(overwritable, log) : null;
      String key = old == null ? client.newKey() : old;
      // The new value sorts after the first, and before it, in turn.
      Optional<Probe> probe = probe(key, TextValues.label(old == null ? 1 : 2 + done % 2), log);
      probe.ifPresent((old == null ? found : overwrites)::add);
      overwritable = probe.isPresent() ? key : null;
    }
    // An overwrite that even the leader has lost says nothing about what the leader waits for.
    List<String> lost = compare(AgreementCheck.Writes.LONE, log);
    overwrites.stream().filter(probe -> !lost.contains(probe.key())).forEach(found::add);
    evidence.probes().addAll(found);
    enough = Deadline.after(MIN_TIME);
    for (int done = 0; store.nodes().size() > 1 && repeats(done, MIN_RACES, enough); done++) {
      race(done < MIN_RACES);
    }
    for (int done = 0; evidence.needsConcurrentRound(store.quorum(), done); done++) {
      concurrentRound();
    }
  }

  private static boolean repeats(int done, int min, Deadline enough) {
    return done < min || (done < MAX_REPEATS && !enough.hasPassed());
  }

  /** The key, if all nodes have it, so that no earlier write is still under way; or null. */
  private @Nullable String everywhere(@Nullable String key, KeyLog log) throws TargetException {
    return key != null && settler.read(store.nodes(), List.of(key), log).differing(log).isEmpty()
        ? key
        : null;
  }

  private Optional<Probe> probe(String key, String value, KeyLog log) throws TargetException {
    Deadline delivered = Deadline.after(file.longestDelay());
    Response write = client.await(client.write(key, value));
    // Without followers, a read of the leader still shows the overhead.
    List<StoreNode> followers = store.followers();
    List<CompletableFuture<Response>> sent =
        (followers.isEmpty() ? store.nodes() : followers)
            .stream().map(node -> node.send(key)).toList();
    List<Response> reads = sent.stream().map(client::await).toList();
    int having = 0;
    List<String> lacking = new ArrayList<>();
    for (int at = 0; at < followers.size(); at++) {
      StoreNode follower = followers.get(at);
      Optional<Map<String, String>> values = follower.values(reads.get(at), List.of(key));
      if (values.isPresent()) {
        log.read(key, follower.name(), values.get().get(key), reads.get(at).arrivedNanos());
        if (value.equals(values.get().get(key))) {
          having++;
        } else {
          lacking.add(follower.name());
        }
      }
    }
    if (having + lacking.size() == file.topology().followers()) {
      awaitDelivery(key, value, lacking, delivered);
    } else {
      client.pause(delivered.remaining());
    }
    boolean confirmed = record(key, value, write, log, false);
    unansweredInARow = write.arrived() ? 0 : unansweredInARow + 1;
    if (unansweredInARow == MAX_UNANSWERED) {
      throw crash("The leader stopped responding to writes at w=" + store.quorum() + ".");
    }
    long readNanos =
        reads.stream()
            .mapToLong(read -> read.arrivedNanos() - write.arrivedNanos())
            .max()
            .orElseThrow();
    return confirmed
        ? Optional.of(
            new Probe(
                store.quorum(),
                key,
                (write.arrivedNanos() - write.sentNanos()) / 1e6,
                readNanos / 1e6,
                having,
                lacking,
                TargetException.printable(write.describe())))
        : Optional.empty();
  }

  /** Waits until these followers have a write, so that the next one finds the store idle. */
  private void awaitDelivery(String key, String value, List<String> lacking, Deadline delivered)
      throws TargetException {
    Duration gap =
        Collections.max(List.of(MIN_READ_GAP, file.longestDelay().dividedBy(POLLS_PER_DELAY)));
    for (StoreNode follower : store.followers()) {
      while (lacking.contains(follower.name())
          && !delivered.hasPassed()
          && !follower.read(List.of(key)).orElse(Map.of()).containsValue(value)) {
        client.pause(Collections.min(List.of(gap, delivered.remaining())));
      }
    }
    client.pause(Duration.ZERO);
  }

  /** Records a write's outcome, and returns whether it was confirmed. */
  boolean record(String key, String value, Response write, KeyLog log, boolean ofLoad) {
    boolean confirmed = client.isConfirmed(write);
    if (confirmed) {
      log.confirmed(key, value, write.sentNanos(), write.arrivedNanos());
    } else {
      log.failed(key);
    }
    if (!client.isStopped()) {
      evidence
          .stability()
          .add(ofLoad, confirmed ? null : TargetException.printable(write.describe()));
      if (!write.arrived()) {
        anyUnanswered = true;
      }
    }
    return confirmed;
  }

  /**
   * @param watched whether the nodes are read meanwhile, for the timeline
   */
  private void race(boolean watched) throws TargetException {
    KeyLog log = new KeyLog();
    String key = client.newKey();
    List<CompletableFuture<Response>> writes =
        IntStream.rangeClosed(1, RACERS)
            .mapToObj(racer -> client.write(key, TextValues.label(racer)))
            .toList();
    Duration gap = file.longestDelay().dividedBy(READS_PER_DELAY);
    Deadline delivered = Deadline.after(file.longestDelay());
    while (watched && gap.compareTo(MIN_READ_GAP) >= 0 && !delivered.hasPassed()) {
      client.pause(gap);
      settler.read(store.nodes(), List.of(key), log);
    }
    long endNanos = Long.MIN_VALUE;
    for (int racer = 1; racer <= RACERS; racer++) {
      Response write = client.await(writes.get(racer - 1));
      record(key, TextValues.label(racer), write, log, false);
      endNanos = Math.max(endNanos, write.arrived() ? write.arrivedNanos() : System.nanoTime());
    }
    // The last delay has begun before the last response, which may have come during the reads.
    compare(
        AgreementCheck.Writes.RACING, log, new Deadline(endNanos + file.longestDelay().toNanos()));
  }

  /** Several clients each overwrite a key of their own, without a pause between the writes. */
  private void concurrentRound() throws TargetException {
    List<String> keys = new ArrayList<>();
    List<CompletableFuture<Response>> writes = new ArrayList<>();
    long startNanos = System.nanoTime();
    for (int each = 0; each < ConcurrencyCheck.CLIENTS; each++) {
      String key = client.newKey();
      CompletableFuture<?> previous = CompletableFuture.completedFuture(key);
      for (int write = 0; write < ConcurrencyCheck.WRITES_EACH; write++) {
        String value = TextValues.label(writes.size());
        CompletableFuture<Response> next = previous.thenCompose(done -> client.write(key, value));
        keys.add(key);
        writes.add(next);
        previous = next;
      }
    }
    KeyLog log = new KeyLog();
    int failed = 0;
    long nanos = 0;
    for (int at = 0; at < writes.size(); at++) {
      Response write = client.await(writes.get(at));
      failed += record(keys.get(at), TextValues.label(at), write, log, false) ? 0 : 1;
      nanos = Math.max(nanos, write.arrivedNanos() - startNanos);
    }
    if (failed <= 1) {
      evidence.concurrency().addRound(nanos / 1e6);
    }
    compare(AgreementCheck.Writes.LOAD, log);
  }

  /**
   * Waits for the nodes to settle, and compares them with each other and with the log.
   *
   * @return the keys whose last write the leader has lost
   */
  List<String> compare(AgreementCheck.Writes writes, KeyLog log) throws TargetException {
    Duration underWay = writes == AgreementCheck.Writes.LONE ? Duration.ZERO : file.longestDelay();
    return compare(writes, log, Deadline.after(underWay));
  }

  private List<String> compare(AgreementCheck.Writes writes, KeyLog log, Deadline delivered)
      throws TargetException {
    Snapshot settled = settler.await(store.nodes(), log, delivered);
    if (settled == null || settled.nodes().size() < store.nodes().size() || anyUnanswered) {
      checkAlive();
    }
    store.trial().checkNotRestarted();
    if (settled == null) {
      evidence.agreement().addUnsettled();
      return List.of();
    }
    evidence.agreement().add(store.quorum(), writes, settled, log);
    evidence.retention().add(store.quorum(), settled, log);
    return settled.lost(log);
  }

  /** Fails, and records a crash, if a node is down, or has dropped requests and come back empty. */
  void checkAlive() throws TargetException {
    List<StoreNode> down = new ArrayList<>();
    Deadline deadline = Deadline.after(DOWN);
    for (StoreNode node : store.nodes()) {
      if (!node.awaitResponse(deadline)) {
        down.add(node);
      }
    }
    if (!down.isEmpty()) {
      throw crash(
          "The store crashed or hangs at w="
              + store.quorum()
              + ": no response from "
              + StoreNode.names(down)
              + ".");
    }
    if (anyUnanswered && store.trial().emptiedNode().isPresent()) {
      throw crash(
          "The store crashed at w="
              + store.quorum()
              + ": it dropped writes, and a node came back without its data.");
    }
  }

  private TargetException crash(String sentence) {
    evidence.stability().crashed(sentence);
    return new TargetException(sentence);
  }
}
