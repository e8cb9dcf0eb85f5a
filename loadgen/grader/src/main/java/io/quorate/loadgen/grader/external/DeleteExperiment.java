package io.quorate.loadgen.grader.external;

import io.quorate.charts.Timeline;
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

  /** A delete that returned before w followers had applied it. */
  private record Shortfall(String line, Timeline timeline) {}

  private final RunningStore store;
  private final Evidence evidence;
  private final DeleteCheck check;
  private final History history;
  private final SplittableRandom random;
  private @Nullable Response confirmation;

  DeleteExperiment(RunningStore store, Evidence evidence, long seed) {
    this.store = store;
    this.evidence = evidence;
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
    if (!deleteAll() || !putAll()) {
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

  /** Deletes one key at a time, and returns whether the nodes agree afterwards. */
  private boolean deleteAll() throws TargetException {
    List<String> keys = history.log.keys();
    List<History.Result> failed = new ArrayList<>();
    Shortfall shortfall = null;
    for (String key : keys) {
      History.Result result = history.complete(List.of(history.delete(key))).get(0);
      if (!result.confirmed()) {
        failed.add(result);
        if (isMoreThanChance(failed.size(), keys.size())) {
          check.addFailing(describe(failed.get(0)), timeline(failed.get(0)));
          return false;
        }
        continue;
      }
      confirmation = result.response();
      List<StoreNode> lacking = history.shortfall(result);
      if (shortfall == null && !lacking.isEmpty()) {
        shortfall = shortfall(key, lacking);
      }
    }
    if (confirmation == null || !settle(false)) {
      return false;
    }
    // Only now is it known that the followers were late, and did not ignore the delete.
    if (shortfall != null && !evidence.hasShortfall()) {
      check.addUnsafe(shortfall.line(), shortfall.timeline());
    }
    return !check.hasFailed();
  }

  private Shortfall shortfall(String key, List<StoreNode> lacking) {
    List<String> names = lacking.stream().map(StoreNode::name).toList();
    return new Shortfall(
        "w="
            + store.quorum()
            + ": "
            + key
            + " was still on "
            + StoreNode.names(lacking)
            + " after the leader had confirmed its delete",
        history.log.timeline(key, store.quorum(), List.of(), names::contains));
  }

  /** Puts the deleted keys again, and returns whether the nodes agree afterwards. */
  private boolean putAll() throws TargetException {
    List<History.Result> results =
        history.complete(history.log.keys().stream().map(history::put).toList());
    List<History.Result> failed = results.stream().filter(each -> !each.confirmed()).toList();
    if (isMoreThanChance(failed.size(), results.size())) {
      check.addFailingPuts(describe(failed.get(0)), timeline(failed.get(0)));
      return false;
    }
    return settle(false);
  }

  /** A single failure may be chance, and so may several in a store that also fails other writes. */
  private boolean isMoreThanChance(int failed, int all) {
    return failed > 1 && (failed == all || evidence.stability().failureRate() == 0);
  }

  private String describe(History.Result failed) {
    return "w=" + store.quorum() + ", with all followers running: " + failed.describe();
  }

  private Timeline timeline(History.Result failed) throws TargetException {
    return history.timeline(failed.key(), store.nodes(), List.of());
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
