package io.quorate.client.watch;

import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.NodeUrl;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** The followers that a live copy has recently left, because they were too far behind. */
final class LaggingNodes {
  /** How long such a follower is the last choice for a watch. */
  private static final long PENALTY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** When each penalty ends. Guarded by this. */
  private final Map<NodeUrl, Long> untilNanos = new HashMap<>();

  synchronized void add(Route follower) {
    untilNanos.put(follower.url(), System.nanoTime() + PENALTY_NANOS);
  }

  synchronized boolean contains(Route node) {
    return penaltyNanos(node, System.nanoTime()) > 0;
  }

  /** Moves the nodes that have lagged to the end, and the latest of them to the very end. */
  synchronized List<Route> putLast(List<Route> nodes) {
    long now = System.nanoTime();
    return nodes.stream()
        .sorted(Comparator.comparingLong(node -> penaltyNanos(node, now)))
        .toList();
  }

  private long penaltyNanos(Route node, long now) {
    return node.leader() ? 0 : Math.max(0, untilNanos.getOrDefault(node.url(), now) - now);
  }
}
