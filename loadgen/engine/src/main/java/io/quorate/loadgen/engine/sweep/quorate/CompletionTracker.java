package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Which followers completed the quorums of the measured writes, and how long the links take, as the
 * leader reports it. The leader counts from the beginning of its leadership, so the count of a
 * block is the difference between two reports; without the first one there is no count. If the
 * leader reports nothing, all of this is empty.
 */
final class CompletionTracker {

  /** For each load and quorum, how many writes each follower completed. */
  private final Map<Sweep.Load, Map<Integer, Map<String, Long>>> counts = new LinkedHashMap<>();

  private List<NodeStatus.Follower> followers = List.of();

  /** Adds a block of a pass, from the leader's status before and after it. */
  void add(Pass pass, NodeStatus statusBefore, NodeStatus status) {
    followers = status.followers();
    Map<String, Long> before = statusBefore.completions(pass.quorum());
    Map<String, Long> ofQuorum =
        counts
            .computeIfAbsent(pass.load(), first -> new TreeMap<>())
            .computeIfAbsent(pass.quorum(), first -> new LinkedHashMap<>());
    status
        .completions(pass.quorum())
        .forEach(
            (follower, count) ->
                ofQuorum.merge(
                    follower, Math.max(0, count - before.getOrDefault(follower, 0L)), Long::sum));
  }

  /** The completions of the light or open passes if there are any, else of the loaded ones. */
  List<Sweep.Completions> completions() {
    Map<Integer, Map<String, Long>> byQuorum =
        counts.entrySet().stream()
            .filter(load -> load.getKey() != Sweep.Load.LOADED)
            .map(Map.Entry::getValue)
            .findFirst()
            .orElseGet(() -> counts.getOrDefault(Sweep.Load.LOADED, Map.of()));
    List<Sweep.Completions> completions = new ArrayList<>();
    byQuorum.forEach(
        (quorum, byFollower) -> {
          if (!byFollower.isEmpty()) {
            List<Sweep.Completion> each = new ArrayList<>();
            byFollower.forEach((id, count) -> each.add(new Sweep.Completion(id, count)));
            completions.add(new Sweep.Completions(quorum, each));
          }
        });
    return completions;
  }

  /** Round trips since the leadership began, of the followers whose link has any. */
  List<Sweep.Link> links() {
    List<Sweep.Link> links = new ArrayList<>();
    for (NodeStatus.Follower follower : followers) {
      NodeStatus.RoundTrip trip = follower.roundTrip();
      if (trip != null && trip.count() > 0) {
        links.add(
            new Sweep.Link(
                follower.id(), trip.count(), trip.p50(), trip.p90(), trip.p99(), trip.max()));
      }
    }
    return links;
  }
}
