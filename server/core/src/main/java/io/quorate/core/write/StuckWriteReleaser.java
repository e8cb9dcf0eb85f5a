package io.quorate.core.write;

import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.RequestBudget.Account;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Fairness between clients. Searches the pending writes for those that wait for lost or slow
 * followers, or keep others from watches or from the table of responses. The {@link Confirmer}
 * makes such a write visible only if the {@link ConfirmationRule} allows that.
 */
final class StuckWriteReleaser {

  private final AppendedWrites writes;
  private final PendingWrites pending;
  private final VisibilityOrder order;
  private final Confirmer confirmer;
  private final DefaultWritePriority priority;
  private final DefaultQuorum defaultQuorum;
  private final Followers followers;
  private final PendingResponses responses;

  StuckWriteReleaser(
      AppendedWrites writes,
      Confirmer confirmer,
      DefaultWritePriority priority,
      DefaultQuorum defaultQuorum,
      LeaderContext context) {
    this.writes = writes;
    this.pending = writes.pending();
    this.order = writes.order();
    this.confirmer = confirmer;
    this.priority = priority;
    this.defaultQuorum = defaultQuorum;
    this.followers = context.followers();
    this.responses = context.responses();
  }

  /** Frees a place for a default write's response, if writes with a larger quorum take them all. */
  void makeCapacity() {
    if (!defaultQuorum.isLessThan(pending.largestQuorum(), pending.mostZones())) {
      return;
    }
    Write write = pending.oldest();
    while (write != null
        && defaultQuorum.isMetBy(write.acknowledgedBy())
        && !responses.evictStuckFor(Account.RESPONSES)) {
      Write newer = write.newer;
      confirmer.hurry(write);
      write = newer == null || newer.state() == Write.State.PENDING ? newer : pending.oldest();
    }
  }

  /** Watches deliver in order, so a pending write keeps every later one from them. */
  private void hurryOvertaken() {
    Write oldest = pending.oldest();
    long newestDefaultVersion = priority.newestDefaultVersion();
    if (oldest != null
        && oldest.version() < newestDefaultVersion
        && defaultQuorum.isLessThan(pending.largestQuorum(), pending.mostZones())) {
      pending.between(0, newestDefaultVersion).forEach(confirmer::hurry);
    }
  }

  /**
   * Makes the stuck writes visible that every later leader would inherit. The newest go first,
   * because one that has to wait for an older write makes that one hold up a request.
   *
   * @param minimum the minimum write quorum
   */
  void releaseStuck(int minimum, long nowNanos) {
    hurryOvertaken();
    long streaming = followers.streamingMask();
    if (pending.largestQuorum() <= Long.bitCount(streaming)
        && pending.mostZones() <= followers.zones().spannedBy(streaming)
        && !isOld(pending.oldest())) {
      return;
    }
    long reachable = followers.connectedMask(nowNanos);
    boolean crowded = responses.isFull();
    long newestVisible = pending.newestVisible(writes.lastVersion());
    ArrayDeque<Write> candidates = new ArrayDeque<>(pending.all());
    while (!candidates.isEmpty()) {
      Write write = candidates.removeLast();
      // Watches deliver in order, so they cannot pass this write. The leader does not know the
      // watches of its followers, and assumes that there are some.
      boolean holdsUpWatches = write.version() < newestVisible;
      boolean urgent = crowded || holdsUpWatches;
      if (write.state() == Write.State.PENDING && isStuck(write, streaming, reachable, urgent)) {
        confirmer.tryRelease(write, minimum);
      } else {
        confirmer.tryConfirm(write);
      }
      for (Write next = confirmer.nextToCheck(); next != null; next = confirmer.nextToCheck()) {
        candidates.add(next);
      }
    }
  }

  /**
   * Whether the write needs a follower that is lost, or cannot be confirmed soon and is in the way.
   * A follower that lags or catches up may take minutes, so the write waits for it only while that
   * delays no other client. Until lag is noticed, a write delays other large quorums and reads by a
   * link timeout at most.
   *
   * @param urgent whether the write delays others in a way that {@link #holdsUp} does not see
   */
  private boolean isStuck(Write write, long streaming, long reachable, boolean urgent) {
    if (write.hasQuorumWith(streaming)) {
      return !write.hasQuorum() && isOld(write) && (urgent || holdsUp(write));
    }
    return !write.hasQuorumWith(reachable)
        || !confirmer.isAwaited(write)
        || urgent
        || holdsUp(write);
  }

  private boolean isOld(@Nullable Write write) {
    return write != null && followers.isOld(write.version());
  }

  /** Whether another write, a refusal or a read waits for this write to become visible. */
  private boolean holdsUp(Write write) {
    return order.isBlocking(write)
        || write.mutations().stream()
            .anyMatch(
                mutation ->
                    responses.isAwaited(new Evidence.Visible(mutation.key()))
                        || responses.isAwaited(new Evidence.Reached(mutation.revision())));
  }
}
