package io.quorate.replication;

import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.state.ServingState;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.peer.link.FollowerLink;
import io.quorate.replication.api.ClusterChangeResult;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Passes an operator's switchover to the core, and words its outcome. */
final class SwitchoverRequests {

  private final NodeDriver driver;
  private final LeaderHandle leader;
  private final List<FollowerLink> links;
  private final LeaderReports reports;

  SwitchoverRequests(
      NodeDriver driver, LeaderHandle leader, List<FollowerLink> links, LeaderReports reports) {
    this.driver = driver;
    this.leader = leader;
    this.links = links;
    this.reports = reports;
  }

  /** Runs on the driver.loop(). */
  void submit(String to, long timeoutNanos, CompletableFuture<ClusterChangeResult> result) {
    if (!driver.isLeader(leader)) {
      // A later leadership may number its followers differently.
      result.complete(new ClusterChangeResult.Refused(ServingState.Basic.STEPPED_DOWN.describe()));
      return;
    }
    int follower = reports.isAmbiguous(to) ? -1 : reports.followerOf(to);
    if (follower < 0) {
      result.complete(new ClusterChangeResult.UnknownTarget(reports.unknownFollowerMessage(to)));
      return;
    }
    String id = links.get(follower).nodeId();
    long now = System.nanoTime();
    driver
        .core()
        .operator()
        .switchOver(
            follower,
            now + timeoutNanos,
            outcome -> {
              driver.refreshRole();
              result.complete(toResult(outcome, follower, id));
            },
            now);
  }

  private ClusterChangeResult toResult(ClusterChangeOutcome outcome, int follower, String id) {
    return switch (outcome.kind()) {
      case DONE ->
          new ClusterChangeResult.Transferred(
              driver.identity().id(), id, outcome.epoch(), outcome.pausedNanos());
      case REFUSED ->
          new ClusterChangeResult.Refused(
              id + ": " + outcome.reason() + describeFollower(follower));
      case UNKNOWN ->
          new ClusterChangeResult.TimedOut(
              id + ": " + outcome.reason() + describeFollower(follower));
    };
  }

  /** A message suffix that describes a follower; empty once the leadership has ended. */
  private String describeFollower(int follower) {
    return driver.isLeader(leader)
        ? "; it " + reports.describeFollower(follower, System.nanoTime())
        : "";
  }
}
