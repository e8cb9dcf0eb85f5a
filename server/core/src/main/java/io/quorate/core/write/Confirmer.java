package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.quorum.LeaderProgress;
import io.quorate.core.quorum.MinimumQuorum;
import io.quorate.core.quorum.QuorumCompletionCounts;
import io.quorate.core.replicate.Followers;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponses;
import java.util.ArrayDeque;
import org.jspecify.annotations.Nullable;

/**
 * Counts acknowledgements, and makes a write visible once the {@link ConfirmationRule} allows that
 * and the write is next in the {@link VisibilityOrder}.
 */
final class Confirmer {

  private final AppendedWrites writes;
  private final PendingWrites pending;
  private final VisibilityOrder order;
  private final ConfirmationRule rule;
  private final Followers followers;
  private final PendingResponses responses;
  private final MinimumQuorum minimumQuorum;
  private final DefaultWritePriority priority;
  private final QuorumCompletionCounts completions;
  private final StuckWrites stuck = new StuckWrites();

  /** Writes that are appended but not yet persisted on this node, oldest first. */
  private final ArrayDeque<Write> unpersisted = new ArrayDeque<>();

  /** An upper bound of {@link Write#minimum} over the pending writes. */
  private int awaitedMinimum;

  Confirmer(
      AppendedWrites writes,
      LeaderProgress progress,
      Followers followers,
      PendingResponses responses,
      MinimumQuorum minimumQuorum,
      DefaultWritePriority priority) {
    this.writes = writes;
    this.pending = writes.pending();
    this.order = writes.order();
    this.rule = new ConfirmationRule(progress, followers.voterMask());
    this.followers = followers;
    this.responses = responses;
    this.minimumQuorum = minimumQuorum;
    this.priority = priority;
    this.completions = new QuorumCompletionCounts(followers.sizeWithLeaving());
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
    if (!rule.isPersisted(write)) {
      Write previous = unpersisted.peekLast();
      Invariants.check(
          previous == null || previous.diskPosition <= write.diskPosition,
          "writes are persisted in the order of their versions");
      unpersisted.add(write);
    }
    confirmWhenReady(write);
  }

  /** Confirms the write if it is ready, and then the writes that waited for it. */
  private void confirmWhenReady(Write write) {
    for (Write next = write; next != null; next = nextToCheck()) {
      tryConfirm(next);
    }
  }

  /** Takes the next write that {@link #tryConfirm} or {@link #tryRelease} has affected. */
  @Nullable Write nextToCheck() {
    Write inTheWay = priority.nextInTheWay();
    return inTheWay != null ? inTheWay : order.nextUnblocked();
  }

  /** Confirms the write if it is ready. The caller must then drain {@link #nextToCheck}. */
  void tryConfirm(Write write) {
    boolean ready = rule.allowsConfirmation(write);
    if (ready && isNextInOrder(write)) {
      makeVisible(write);
      confirm(write);
    } else if (!ready && priority.shouldRelease(write)) {
      tryRelease(write, minimumQuorum.enforced());
    }
  }

  /**
   * Makes a stuck write visible if that is safe. The caller must then drain {@link #nextToCheck}.
   *
   * @param minimum the minimum write quorum
   */
  void tryRelease(Write write, int minimum) {
    if (rule.allowsRelease(write, minimum) && isNextInOrder(write)) {
      makeVisible(write);
      writes.barriers().onStuck(write);
      stuck.add(write);
      // The responses keep waiting, but now count as stuck.
      responses.signal(new Evidence.Quorum(write.version()));
    }
  }

  /** Whether the write is still pending, and need not wait for another. */
  private boolean isNextInOrder(Write write) {
    if (write.state() != Write.State.PENDING) {
      return false;
    }
    Write blocker = order.awaitTurn(write);
    if (blocker != null) {
      priority.onBlocked(write, blocker);
    }
    return blocker == null;
  }

  /** A request that needs no more than the default quorum waits for this pending write. */
  void hurry(Write write) {
    write.delaysDefaultWrite = true;
    confirmWhenReady(write);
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
    Invariants.check(rule.isPersisted(write), "a confirmed write is persisted on its leader");
    Invariants.check(pending.get(write.version()) != write, "a confirmed write is visible");
    if (write.writeQuorum() > 0) {
      completions.count(write.writeQuorum(), write.decidingFollower());
    }
    priority.onConfirmed(write);
    write.markConfirmed();
    responses.signal(new Evidence.Quorum(write.version()));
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
      if (followers.isOld(write.version())) {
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

  /** Whether a response waits for the write's quorum. */
  boolean isAwaited(Write write) {
    return responses.isAwaited(new Evidence.Quorum(write.version()));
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
    while (oldest != null && rule.isPersisted(oldest)) {
      unpersisted.remove();
      confirmWhenReady(oldest);
      oldest = unpersisted.peek();
    }
  }

  /** Counts a voter's acknowledgement, and confirms the write if that completes its quorum. */
  private void acknowledge(int follower, Write write) {
    if (rule.isVoter(follower)) {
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
    if (stuck.size() == 0 || !rule.isVoter(follower)) {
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
