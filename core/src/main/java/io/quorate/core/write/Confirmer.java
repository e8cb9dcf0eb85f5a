package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.quorum.DefaultQuorum;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.quorum.QuorumCompletionCounts;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.RequestBudget.Account;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Counts acknowledgements, and decides when a write becomes visible: once it is persisted, is next
 * in the {@link VisibilityOrder}, and either has its quorum, or is stuck and has the minimum write
 * quorum.
 *
 * <p>A write that needs more than the default quorum delays default writes no longer than another
 * default write would: once it is in their way and has the default quorum, it is stuck.
 */
final class Confirmer {

  private final AppendedWrites writes;
  private final PendingWrites pending;
  private final VisibilityOrder order;
  private final LeaderProgress progress;
  private final Followers followers;
  private final PendingResponses responses;
  private final MinimumQuorum minimumQuorum;
  private final DefaultQuorum defaultQuorum;
  private final QuorumCompletionCounts completions;
  private final StuckWrites stuck = new StuckWrites();

  /** Bit f is set if follower f is a voter. */
  private final long voterMask;

  /** Writes that are appended but not yet persisted on this node, oldest first. */
  private final ArrayDeque<Write> unpersisted = new ArrayDeque<>();

  /** An upper bound of {@link Write#minimum} over the pending writes. */
  private int awaitedMinimum;

  /** The writes that were just found in the way of a default write, and have yet to be checked. */
  private final ArrayDeque<Write> inTheWay = new ArrayDeque<>();

  /** The newest confirmed version that needed no more than the default quorum. */
  private long newestDefaultVersion;

  Confirmer(
      AppendedWrites writes,
      LeaderProgress progress,
      Followers followers,
      PendingResponses responses,
      MinimumQuorum minimumQuorum,
      DefaultQuorum defaultQuorum) {
    this.writes = writes;
    this.pending = writes.pending();
    this.order = writes.order();
    this.progress = progress;
    this.followers = followers;
    this.responses = responses;
    this.minimumQuorum = minimumQuorum;
    this.defaultQuorum = defaultQuorum;
    this.completions = new QuorumCompletionCounts(followers.sizeWithLeaving());
    this.voterMask = followers.voterMask();
  }

  /**
   * Takes a new write, and confirms it if it needs nothing.
   *
   * @param minimum the minimum write quorum, which a write with a smaller quorum other than 0 also
   *     waits for
   */
  void onAppended(Write write, int minimum) {
    if (write.writeQuorum() > 0 && write.writeQuorum() < minimum) {
      write.minimum = (byte) minimum;
      awaitedMinimum = Math.max(awaitedMinimum, minimum);
    }
    if (!isPersisted(write)) {
      Write previous = unpersisted.peekLast();
      Invariants.check(
          previous == null || previous.diskPosition <= write.diskPosition,
          "writes are persisted in the order of their versions");
      unpersisted.add(write);
    }
    confirmWhenReady(write);
  }

  private boolean isPersisted(Write write) {
    return progress.isPersisted(write.diskPosition);
  }

  /** Confirms the write if it is ready, and then the writes that waited for it. */
  private void confirmWhenReady(Write write) {
    for (Write next = write; next != null; next = nextToCheck()) {
      tryConfirm(next);
    }
  }

  private @Nullable Write nextToCheck() {
    return inTheWay.isEmpty() ? order.nextUnblocked() : inTheWay.remove();
  }

  /**
   * Elections count on this node's copy, and on the minimum write quorum even if the write's own is
   * smaller. Without either, a leader could be elected by nodes that all lack a confirmed write.
   */
  private void tryConfirm(Write write) {
    boolean ready = write.hasQuorum() && isPersisted(write) && write.hasMinimum();
    if (ready && isNextInOrder(write)) {
      makeVisible(write);
      confirm(write);
    } else if (!ready && write.delaysDefaultWrite && mayBeReleasedEarly(write)) {
      tryRelease(write, minimumQuorum.enforced());
    }
  }

  private boolean mayBeReleasedEarly(Write write) {
    return exceedsDefault(write) && defaultQuorum.isMetBy(write.acknowledgedBy());
  }

  private boolean exceedsDefault(Write write) {
    return defaultQuorum.isLessThan(write.writeQuorum(), write.requiredZones());
  }

  /** Whether the write is still pending, and need not wait for another. */
  private boolean isNextInOrder(Write write) {
    if (write.state() != Write.State.PENDING) {
      return false;
    }
    Write blocker = order.awaitTurn(write);
    if (blocker != null
        && !blocker.delaysDefaultWrite
        && (write.delaysDefaultWrite || !exceedsDefault(write))) {
      blocker.delaysDefaultWrite = true;
      inTheWay.add(blocker);
    }
    return blocker == null;
  }

  /** A request that needs no more than the default quorum waits for this pending write. */
  void hurry(Write write) {
    write.delaysDefaultWrite = true;
    confirmWhenReady(write);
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
      hurry(write);
      write = newer == null || newer.state() == Write.State.PENDING ? newer : pending.oldest();
    }
  }

  /** Watches deliver in order, so a pending write keeps every later one from them. */
  private void hurryOvertaken() {
    Write oldest = pending.oldest();
    if (oldest != null
        && oldest.version() < newestDefaultVersion
        && defaultQuorum.isLessThan(pending.largestQuorum(), pending.mostZones())) {
      pending.between(0, newestDefaultVersion).forEach(this::hurry);
    }
  }

  private void makeVisible(Write write) {
    Invariants.check(write.state() == Write.State.PENDING, "only a pending write becomes visible");
    writes.makeVisible(write);
    for (int i = 0; i < write.mutations().size(); i++) {
      responses.signalVisible(write.mutations().get(i));
    }
  }

  private void confirm(Write write) {
    Invariants.check(write.hasQuorum(), "a confirmed write has its quorum");
    Invariants.check(isPersisted(write), "a confirmed write is persisted on its leader");
    Invariants.check(pending.get(write.version()) != write, "a confirmed write is visible");
    if (write.writeQuorum() > 0) {
      completions.count(write.writeQuorum(), write.decidingFollower());
    }
    if (write.version() > newestDefaultVersion && !exceedsDefault(write)) {
      newestDefaultVersion = write.version();
    }
    write.markConfirmed();
    responses.signal(new Evidence.Quorum(write.version()));
  }

  /**
   * Makes the stuck writes visible that every later leader would inherit. The newest go first,
   * because one that has to wait for an older write makes that one hold up a request.
   *
   * @param minimum the minimum write quorum
   */
  void releaseStuck(int minimum) {
    hurryOvertaken();
    long streaming = followers.streamingMask();
    if (pending.largestQuorum() <= Long.bitCount(streaming)
        && pending.mostZones() <= followers.zones().spannedBy(streaming)
        && !isOld(pending.oldest())) {
      return;
    }
    long reachable = followers.reachableMask();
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
        tryRelease(write, minimum);
      } else {
        tryConfirm(write);
      }
      for (Write next = nextToCheck(); next != null; next = nextToCheck()) {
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
    return !write.hasQuorumWith(reachable) || !isAwaited(write) || urgent || holdsUp(write);
  }

  private boolean isOld(@Nullable Write write) {
    return write != null && followers.isOld(write.version());
  }

  private boolean isAwaited(Write write) {
    return responses.isAwaited(new Evidence.Quorum(write.version()));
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

  /**
   * A reader must never see a write that the next leader lacks. Every election includes one of the
   * nodes that have it only if the minimum write quorum and this node's own log do.
   */
  private void tryRelease(Write write, int minimum) {
    if (write.acknowledgements() >= minimum && isPersisted(write) && isNextInOrder(write)) {
      makeVisible(write);
      writes.barriers().onStuck(write);
      stuck.add(write);
      // The responses keep waiting, but now count as stuck.
      responses.signal(new Evidence.Quorum(write.version()));
    }
  }

  /** Whether no response waits for a write that the streaming followers are going to confirm. */
  boolean isDrained() {
    long streaming = followers.streamingMask();
    for (Write write = pending.oldest(); write != null; write = write.newer) {
      if (isResponseDue(write, streaming)) {
        return false;
      }
    }
    for (Write write : stuck.newestFirst()) {
      if (isOld(write)) {
        break;
      }
      if (isResponseDue(write, streaming)) {
        return false;
      }
    }
    return true;
  }

  private boolean isResponseDue(Write write, long streaming) {
    return write.hasQuorumWith(streaming) && isAwaited(write);
  }

  /** Whether a recent write is visible, and still lacks acknowledgements. */
  boolean hasRecentStuckWrite() {
    return stuck.size() > 0 && !followers.isOld(stuck.newestVersion());
  }

  /** Lets the pending writes wait for no more than this minimum write quorum, or their own. */
  void relaxTo(int minimum) {
    if (minimum >= awaitedMinimum) {
      return;
    }
    int awaitedBefore = awaitedMinimum;
    awaitedMinimum = minimum;
    for (Write write : pending.all()) {
      Invariants.check(write.minimum <= awaitedBefore, "no write awaits a higher minimum");
      if (write.minimum > minimum) {
        write.minimum = (byte) minimum;
        confirmWhenReady(write);
      }
    }
  }

  /** More of this node's log is persisted. */
  void onPersisted() {
    Write oldest = unpersisted.peek();
    while (oldest != null && isPersisted(oldest)) {
      unpersisted.remove();
      confirmWhenReady(oldest);
      oldest = unpersisted.peek();
    }
  }

  /** Counts a voter's acknowledgement, and confirms the write if that completes its quorum. */
  private void acknowledge(int follower, Write write) {
    if (isVoter(follower)) {
      write.acknowledge(follower);
      confirmWhenReady(write);
    }
  }

  /** Counts the follower's acknowledgement of this version. */
  void acknowledge(int follower, long version) {
    Write write = pending.get(version);
    if (write != null) {
      acknowledge(follower, write);
    } else {
      acknowledgeStuck(follower, version - 1, version);
    }
  }

  /** Counts the follower's acknowledgement of all versions in (after, through]. */
  void acknowledgeBetween(int follower, long after, long through) {
    for (Write write : pending.between(after, through)) {
      acknowledge(follower, write);
    }
    acknowledgeStuck(follower, after, through);
  }

  private void acknowledgeStuck(int follower, long after, long through) {
    if (stuck.size() == 0 || !isVoter(follower)) {
      return;
    }
    for (Write write : stuck.between(after, through)) {
      write.acknowledge(follower);
      if (write.hasQuorum()) {
        stuck.remove(write);
        confirm(write);
      }
    }
  }

  /** A learner has no vote, so an election could miss a write that relied on its copy. */
  private boolean isVoter(int follower) {
    return (voterMask >> follower & 1) != 0;
  }

  /** Withdraws a follower's acknowledgements, because its process has changed. */
  void withdraw(int follower) {
    for (Write write : pending.all()) {
      write.withdraw(follower);
    }
    stuck.between(0, Long.MAX_VALUE).forEach(write -> write.withdraw(follower));
  }

  /** The write that contains this version, if it is pending or stuck. */
  @Nullable Write withoutQuorum(long version) {
    Write write = pending.covering(version);
    return write != null ? write : stuck.covering(version);
  }

  /** How many writes are stuck, or pending after their response has timed out. */
  int overdue() {
    return pending.overdue() + stuck.size();
  }

  QuorumCompletionCounts completions() {
    return completions;
  }
}
