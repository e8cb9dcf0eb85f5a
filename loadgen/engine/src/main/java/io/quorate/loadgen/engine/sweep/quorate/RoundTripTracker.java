package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.NodeStatus;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The shortest network round trip that the leader has reported for each link. Early reports are too
 * high while the nodes are cold.
 */
public final class RoundTripTracker {
  /** If all links are faster, their round trips are mostly the software's, as on loopback. */
  private static final double MIN_REAL_DELAY_US = 500;

  private final List<NodeUrl> followers;
  private final Map<NodeUrl, Double> shortestUs = new HashMap<>();

  /** Tracks these followers, which are in the order of the topology's links. */
  public RoundTripTracker(List<NodeStatus.Follower> followers) {
    this.followers = followers.stream().map(NodeStatus.Follower::url).toList();
    add(followers);
  }

  void add(List<NodeStatus.Follower> reports) {
    for (NodeStatus.Follower follower : reports) {
      Double us = follower.networkRoundTripUs();
      if (us != null && followers.contains(follower.url())) {
        shortestUs.merge(follower.url(), us, Math::min);
      }
    }
  }

  /** Whether every link has been measured. */
  boolean isComplete() {
    return shortestUs.keySet().containsAll(followers);
  }

  /** To a hundredth of a millisecond; empty if one is unknown, or all are negligible. */
  public List<Double> roundTripsMs() {
    return isComplete() && shortestUs.values().stream().anyMatch(us -> us >= MIN_REAL_DELAY_US)
        ? followers.stream().map(shortestUs::get).map(us -> Math.round(us / 10) / 100.0).toList()
        : List.of();
  }
}
