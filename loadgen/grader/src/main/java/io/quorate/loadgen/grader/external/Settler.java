package io.quorate.loadgen.grader.external;

import io.quorate.loadgen.grader.verdict.KeyLog;
import io.quorate.loadgen.grader.verdict.Snapshot;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Waits until replication has ended. Another store does not say when that is, so its nodes are
 * polled.
 */
final class Settler {
  /** Nodes that keep changing are given this many quiet periods. */
  private static final int MAX_PERIODS = 12;

  private static final Duration SHORT_SLACK = Duration.ofMillis(200);

  private final TargetFile file;
  private final StoreClient client;

  /**
   * For how long differing nodes must not change. Short once it has run out, because the store then
   * cannot pass any more.
   */
  private Duration quiet;

  /** Whether a difference has lasted for the full period. */
  private boolean diverged;

  Settler(TargetFile file, StoreClient client) {
    this.file = file;
    this.client = client;
    quiet = file.settle;
  }

  /**
   * Returns the final state, or null if it is wrong but the nodes may still catch up.
   *
   * @param delivered until then an older write may be under way, which can undo an agreement
   */
  @Nullable Snapshot await(List<StoreNode> nodes, KeyLog log, Deadline delivered)
      throws TargetException {
    client.pause(delivered.remaining());
    List<String> keys = log.keys();
    Snapshot state = read(nodes, keys, log);
    Deadline limit = Deadline.after(quiet.multipliedBy(MAX_PERIODS));
    Deadline unchanged = Deadline.after(quiet);
    while (isWrong(state, log) || state.nodes().size() < nodes.size()) {
      client.pause(Collections.max(List.of(StoreClient.POLL, file.longestDelay().dividedBy(2))));
      // The deciding read begins after the period, even if the machine has stalled.
      boolean last = unchanged.hasPassed();
      Snapshot next = read(nodes, keys, log);
      if (last && next.equals(state)) {
        if (state.nodes().size() < nodes.size() && !state.nodes().containsKey(Snapshot.LEADER)) {
          throw new TargetException("the leader cannot be read any more");
        }
        diverged |= quiet.equals(file.settle) && isWrong(state, log);
        shorten();
        return diverged || !isWrong(state, log) ? state : null;
      }
      if (!next.equals(state)) {
        if (limit.hasPassed()) {
          shorten();
          return null;
        }
        state = next;
        unchanged = Deadline.after(quiet);
      }
    }
    return state;
  }

  private static boolean isWrong(Snapshot state, KeyLog log) {
    return !state.differing(log).isEmpty() || !state.lost(log).isEmpty();
  }

  private void shorten() {
    quiet = Collections.min(List.of(file.settle, file.longestDelay().plus(SHORT_SLACK)));
  }

  /** Reads each node once, and adds what it holds to the log. */
  Snapshot read(List<StoreNode> nodes, List<String> keys, KeyLog log) throws TargetException {
    Map<String, Map<String, String>> values = new LinkedHashMap<>();
    for (StoreNode node : nodes) {
      node.read(keys)
          .ifPresent(
              found -> {
                long nanos = System.nanoTime();
                keys.forEach(key -> log.read(key, node.name(), found.get(key), nanos));
                values.put(node.name(), found);
              });
      client.pause(Duration.ZERO);
    }
    return new Snapshot(keys, values);
  }
}
