package io.quorate.loadgen.sweep;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.Request;
import io.quorate.loadgen.client.Response;
import io.quorate.loadgen.load.Pass;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Which followers completed the quorums of the measured writes, and how long the links take, as the
 * leader reports it. The leader counts from the beginning of its leadership, so the count of a pass
 * is the difference between two reports; without the first one there is no count. If the leader
 * reports nothing, all of this is empty.
 */
public final class CompletionTracker {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(5);

  private final HttpClient client;
  private final NodeUrl leader;

  /** For each load and quorum, how many writes each follower completed. */
  private final Map<Sweep.Load, Map<Integer, Map<String, Long>>> counts = new LinkedHashMap<>();

  /** Null: not known. */
  private @Nullable Map<String, Long> countsBefore;

  private List<NodeStatus.Follower> followers = List.of();

  CompletionTracker(HttpClient client, NodeUrl leader) {
    this.client = client;
    this.leader = leader;
  }

  /** Call this before the measured part of a pass. */
  void before(Pass pass) {
    NodeStatus status = isCounted(pass) ? status() : null;
    countsBefore = status == null ? null : status.completions(pass.quorum());
  }

  /** Call this after the measured part of a pass. */
  void after(Pass pass) {
    NodeStatus status = isCounted(pass) ? status() : null;
    if (status == null) {
      return;
    }
    followers = status.followers();
    Map<String, Long> before = countsBefore;
    if (before == null) {
      return;
    }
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

  /** Without injected delay, only chance and the order of sending decide who completes a quorum. */
  private static boolean isCounted(Pass pass) {
    return pass.delay() == Sweep.Delay.INJECTED;
  }

  private @Nullable NodeStatus status() {
    Response response = client.execute(leader, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    return response.status() == Response.OK ? NodeStatus.of(response.body()) : null;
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
