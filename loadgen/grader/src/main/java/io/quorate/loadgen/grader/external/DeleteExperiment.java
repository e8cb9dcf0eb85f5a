package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.grader.verdict.DeleteCheck;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * The start of the history, with all followers running, so that they must agree after each step:
 * lone deletes, puts of the deleted keys, and puts and deletes that race.
 */
final class DeleteExperiment {
  private static final int KEYS = 4;

  /** The second write of a race follows the first within this share of the longest delay. */
  private static final double MAX_GAP = 0.05;

  private static final Duration MIN_GAP = Duration.ofMillis(2);

  /**
   * Only a delete that follows its put shows a missing tombstone. A busy leader swaps some pairs,
   * so those races are run up to this many times.
   */
  private static final int MAX_ROUNDS = 3;

  private final RunningStore store;
  private final DeleteCheck check;
  private final History history;
  private final SplittableRandom random;
  private @Nullable Response confirmation;

  DeleteExperiment(RunningStore store, Evidence evidence, long seed) {
    this.store = store;
    check = evidence.deletes();
    history = new History(store, evidence);
    random = new SplittableRandom(seed);
  }

  void run() throws TargetException {
    history.create(KEYS);
    // A put that is still under way would turn the lone delete into a race.
    if (store.settler.await(store.nodes(), history.log, Deadline.after(Duration.ZERO)) == null) {
      check.addUnsettled();
      return;
    }
    if (!deleteAll() || !settle(false)) {
      return;
    }
    history.complete(history.log.keys().stream().map(history::put).toList());
    if (!settle(false)) {
      return;
    }
    // In this order, each delete finds its key, unless the leader has swapped a pair.
    if (!raceAll(true)) {
      return;
    }
    for (int round = 0; round < MAX_ROUNDS; round++) {
      if (!raceAll(false) || leaderHasNoKey()) {
        return;
      }
    }
  }

  /** Returns whether the nodes agree afterwards. */
  private boolean raceAll(boolean deleteFirst) throws TargetException {
    List<String> keys = history.log.keys();
    // Two races make four connections, which fit the backlog of Python's servers.
    for (int at = 0; at < keys.size(); at += 2) {
      race(keys.subList(at, Math.min(at + 2, keys.size())), deleteFirst);
    }
    return settle(true);
  }

  private boolean leaderHasNoKey() {
    return store.leader().read(history.log.keys()).orElse(Map.of()).isEmpty();
  }

  /** Returns whether any delete was confirmed. */
  private boolean deleteAll() throws TargetException {
    List<History.Result> results =
        history.complete(history.log.keys().stream().map(history::delete).toList());
    confirmation =
        results.stream()
            .filter(History.Result::confirmed)
            .map(History.Result::response)
            .findFirst()
            .orElse(null);
    // A single failure may be chance.
    if (confirmation == null && results.size() > 1) {
      History.Result first = results.get(0);
      check.addFailing(
          "w=" + store.quorum() + ", with all followers running: " + first.describe(),
          history.timeline(first.key(), store.nodes(), List.of()));
    }
    return confirmation != null;
  }

  private void race(List<String> keys, boolean deleteFirst) throws TargetException {
    List<History.Write> writes = new ArrayList<>();
    keys.forEach(key -> writes.add(deleteFirst ? history.delete(key) : history.put(key)));
    long maxNanos = store.file.longestDelay().toNanos();
    store.client.pause(MIN_GAP.plusNanos(Math.round(random.nextDouble(MAX_GAP) * maxNanos)));
    keys.forEach(key -> writes.add(deleteFirst ? history.put(key) : history.delete(key)));
    history.complete(writes);
  }

  /** Compares the nodes, and returns whether they agree. */
  private boolean settle(boolean raced) throws TargetException {
    Deadline delivered = Deadline.after(raced ? store.file.longestDelay() : Duration.ZERO);
    Snapshot settled = store.settler.await(store.nodes(), history.log, delivered);
    store.trial().checkNotRestarted();
    if (settled == null) {
      check.addUnsettled();
      return false;
    }
    check.add(store.quorum(), raced, settled, history.log);
    return !check.hasFailed();
  }

  /** How the store confirms a delete with all followers running; null if it never did. */
  @Nullable Response confirmation() {
    return confirmation;
  }
}
