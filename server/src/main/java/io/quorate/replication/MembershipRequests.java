package io.quorate.replication;

import io.quorate.core.membership.TransitionOutcome;
import io.quorate.core.membership.MembershipChangeRequest;
import io.quorate.core.leader.Leader;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.Transition;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Takes orders to change the nodes to the core, during one leadership. Owned by the loop. */
final class MembershipRequests {

  /** How long a node that is to come has to answer: it may only just have been started. */
  private static final long ARRIVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** How long followers have to enter a new epoch before an order is refused for lack of them. */
  private static final long GATHERING_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final long AGAIN_MILLIS = 20;

  private final NodeDriver live;
  private final Leader leader;
  private final LeaderReports reports;
  private final long begunNanos = System.nanoTime();

  MembershipRequests(NodeDriver live, Leader leader, LeaderReports reports) {
    this.live = live;
    this.leader = leader;
    this.reports = reports;
  }

  /** Carries the order out, or refuses it. */
  void take(
      @Nullable HttpUrl add,
      @Nullable String remove,
      long timeoutNanos,
      CompletableFuture<Transition> ended) {
    String leaves = remove == null ? null : reports.urlOf(remove);
    long now = System.nanoTime();
    if (remove != null && leaves == null) {
      ended.complete(new Transition.UnknownTarget(reports.noMember(remove)));
      return;
    }
    MembershipChangeRequest order = new MembershipChangeRequest(add == null ? null : add.toString(), leaves);
    String old = reports.tooOldForChanges(now);
    String obstacle = old == null ? live.core().rejection(order, now) : old;
    if (obstacle != null && isGathering(now)) {
      live.loop()
          .schedule(
              () -> take(add, remove, timeoutNanos, ended), AGAIN_MILLIS, TimeUnit.MILLISECONDS);
    } else if (obstacle != null) {
      ended.complete(new Transition.Refused(obstacle));
    } else if (add == null) {
      changeMembers(order, now + timeoutNanos, ended);
    } else {
      // The change itself stops all writes for a moment: not for a node that nobody can reach.
      live.arrival(add, now + Math.min(timeoutNanos, ARRIVAL_NANOS))
          .thenAccept(
              unfit -> {
                if (unfit.isEmpty()) {
                  changeMembers(order, now + timeoutNanos, ended);
                } else {
                  ended.complete(new Transition.Refused(add + " " + unfit.get()));
                }
              });
    }
  }

  /** Whether followers may only seem to be missing, as they do right after the previous change. */
  private boolean isGathering(long nowNanos) {
    return nowNanos - begunNanos < GATHERING_NANOS
        && !IntStream.range(0, leader.followers().known())
            .allMatch(follower -> leader.followers().isStreaming(follower, nowNanos));
  }

  private void changeMembers(
      MembershipChangeRequest order, long deadlineNanos, CompletableFuture<Transition> ended) {
    live.core()
        .changeMembers(
            order,
            deadlineNanos,
            outcome -> {
              live.note();
              ended.complete(changed(outcome));
            },
            System.nanoTime());
  }

  private static Transition changed(TransitionOutcome outcome) {
    return switch (outcome.kind()) {
      case DONE -> new Transition.Reformed(outcome.epoch(), outcome.pausedNanos());
      case REFUSED -> new Transition.Refused(outcome.reason());
      case UNKNOWN -> new Transition.TimedOut(outcome.reason());
    };
  }
}
