package io.quorate.replication;

import io.quorate.cluster.HttpUrl;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.handle.LeaderHandle;
import io.quorate.core.view.ClusterChangeOutcome;
import io.quorate.replication.api.ClusterChangeResult;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Submits membership change requests to the core, during one leadership. Owned by the loop. */
final class MembershipRequests {

  /** How long a joining node has to respond. Its process may have only just started. */
  private static final long JOIN_PROBE_NANOS = TimeUnit.SECONDS.toNanos(10);

  /**
   * How long followers have to enter a new epoch before a request is rejected because they are
   * missing.
   */
  private static final long RECONNECT_GRACE_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long RETRY_MILLIS = 20;

  private final NodeDriver driver;
  private final LeaderHandle leader;
  private final LeaderReports reports;
  private final long startedNanos = System.nanoTime();

  MembershipRequests(NodeDriver driver, LeaderHandle leader, LeaderReports reports) {
    this.driver = driver;
    this.leader = leader;
    this.reports = reports;
  }

  /** Executes or rejects a request, and completes the future with the outcome. */
  void submit(
      @Nullable HttpUrl add,
      @Nullable String remove,
      long timeoutNanos,
      CompletableFuture<ClusterChangeResult> result) {
    String removedUrl = remove == null ? null : reports.urlOf(remove);
    long now = System.nanoTime();
    if (remove != null && removedUrl == null) {
      result.complete(new ClusterChangeResult.UnknownTarget(reports.unknownMemberMessage(remove)));
      return;
    }
    MembershipChangeRequest request =
        new MembershipChangeRequest(add == null ? null : add.toString(), removedUrl);
    String rejection = driver.core().operator().rejection(request, now);
    if (rejection != null && areFollowersReconnecting(now)) {
      driver
          .loop()
          .schedule(
              () -> submit(add, remove, timeoutNanos, result), RETRY_MILLIS, TimeUnit.MILLISECONDS);
    } else if (rejection != null) {
      result.complete(new ClusterChangeResult.Refused(rejection));
    } else if (add == null) {
      changeMembers(request, now + timeoutNanos, result);
    } else {
      // The change briefly pauses all writes, so first check that the new node is reachable.
      driver
          .probeJoiningNode(add, removedUrl, now + Math.min(timeoutNanos, JOIN_PROBE_NANOS))
          .thenAccept(
              problem -> {
                if (problem.isEmpty()) {
                  changeMembers(request, now + timeoutNanos, result);
                } else {
                  result.complete(new ClusterChangeResult.Refused(add + " " + problem.get()));
                }
              });
    }
  }

  /** Whether followers may only seem to be missing, as they do right after the previous change. */
  private boolean areFollowersReconnecting(long nowNanos) {
    return nowNanos - startedNanos < RECONNECT_GRACE_NANOS
        && !IntStream.range(0, leader.followers().sizeWithLearner())
            .allMatch(follower -> leader.followers().isStreaming(follower, nowNanos));
  }

  private void changeMembers(
      MembershipChangeRequest request,
      long deadlineNanos,
      CompletableFuture<ClusterChangeResult> result) {
    driver
        .core()
        .operator()
        .changeMembers(
            request,
            deadlineNanos,
            outcome -> {
              driver.refreshRole();
              result.complete(toResult(outcome));
            },
            System.nanoTime());
  }

  private static ClusterChangeResult toResult(ClusterChangeOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE -> new ClusterChangeResult.Reconfigured(outcome.epoch(), outcome.pausedNanos());
      case REFUSED -> new ClusterChangeResult.Refused(outcome.reason());
      case UNKNOWN -> new ClusterChangeResult.TimedOut(outcome.reason());
    };
  }
}
