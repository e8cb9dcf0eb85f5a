package io.quorate.core.queue;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.flow.FlowControl;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.leader.Leader;
import io.quorate.core.queue.QueuedWrite.State;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.write.Proposal;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes queued writes to the leader in the order of their turns: first the lines, then the held
 * writes, then the throttled ones, then a new request. The leader checks each like any other, so
 * mutual exclusion does not depend on the queue.
 */
final class Dispatcher {

  private final LeaderAvailability availability;
  private final Disk disk;
  private final ClusterClock clock;
  private final QueuedWrites queued;
  private final WaitLines lines;
  private final FlowControl<QueuedWrite> flow;

  /** Writes in line that have become retries. A retry writes nothing, so it needs no turn. */
  private final ArrayDeque<QueuedWrite> retries = new ArrayDeque<>();

  /** The leadership whose appends are reported to {@link #onAppended}. */
  private Leadership observed = Leadership.NONE;

  /** The leader that holds writes back. Invariant: null between steps. */
  private @Nullable Leader holdingWrites;

  /** Whether a line is stalled because its followers may still be connecting. */
  private boolean awaitsFollowers;

  /** The first write whose line is stalled until the links can take it; null if there is none. */
  private @Nullable QueuedWrite awaitsLinks;

  /**
   * Whether the next write did not fit into the log. No other is tried until the log has more
   * space.
   */
  private boolean logBusy;

  private long freeBytesWhenBusy;

  Dispatcher(
      LeaderAvailability availability,
      Disk disk,
      ClusterClock clock,
      QueuedWrites queued,
      FlowControl<QueuedWrite> flow) {
    this.flow = flow;
    this.availability = availability;
    this.disk = disk;
    this.clock = clock;
    this.queued = queued;
    this.lines = queued.lines();
  }

  boolean isLogBusy() {
    return logBusy;
  }

  /** Whether a line is stalled until the links can take its first write. */
  boolean isLineThrottled() {
    return awaitsLinks != null;
  }

  /** Tries again what has waited for followers or the log, neither of which sends an event. */
  void tick() {
    logBusy = false;
    if (awaitsFollowers) {
      awaitsFollowers = false;
      lines.retryStalled();
    }
  }

  /** Proposes, redirects or refuses the queued writes that need not wait any longer. */
  void drain(long nowNanos) {
    Leader leader = availability.openLeader();
    if (logBusy) {
      logBusy =
          leader != null
              && !queued.isEmpty()
              && disk.freeBytes() <= freeBytesWhenBusy
              && !disk.isFull();
    }
    retryThrottledLines(leader, nowNanos);
    if (leader != null) {
      serveLines(leader, nowNanos);
    } else if (!lines.isEmpty() && !availability.expectsLeader(nowNanos)) {
      lines.writes().forEach(this::dismiss);
    }
    drainHeld(leader, nowNanos);
    drainThrottled(leader, nowNanos);
  }

  private void retryThrottledLines(@Nullable Leader leader, long nowNanos) {
    QueuedWrite first = awaitsLinks;
    if (first != null
        && (leader == null || first.state != State.IN_LINE || !awaitsLinks(first, nowNanos))) {
      awaitsLinks = null;
      lines.retryStalled();
    }
  }

  private boolean awaitsLinks(QueuedWrite write, long nowNanos) {
    return write instanceof WaitingWrite && flow.holdsInLine(write.request, nowNanos);
  }

  private void drainHeld(@Nullable Leader leader, long nowNanos) {
    while (queued.anyHeld()) {
      QueuedWrite next = queued.oldestHeld(request -> !availability.mustWait(request, nowNanos));
      if (next == null) {
        return;
      }
      if (leader != null
          && (logBusy || flow.mustWait(next.request, /* urgent= */ false, nowNanos))) {
        queued.throttle(next, /* urgent= */ false, nowNanos);
      } else {
        dispatch(next, leader, nowNanos);
      }
    }
  }

  private void drainThrottled(@Nullable Leader leader, long nowNanos) {
    while (!logBusy && !flow.isEmpty()) {
      FlowControl.Place<QueuedWrite> place =
          flow.next(request -> availability.mustWait(request, nowNanos), leader != null, nowNanos);
      if (place == null) {
        return;
      }
      QueuedWrite next = place.write();
      if (leader != null && flow.sheds(place, nowNanos)) {
        queued.refuse(next, FlowControl.STILL_BEHIND);
        continue;
      }
      dispatch(next, leader, nowNanos);
      if (next.state != State.THROTTLED) {
        flow.onServed(place, next.chargedBytes);
      }
    }
  }

  private void dispatch(QueuedWrite write, @Nullable Leader leader, long nowNanos) {
    if (leader == null) {
      dismiss(write);
      return;
    }
    if (isBehindClaim(write.request, leader, nowNanos)) {
      enterLine(write, nowNanos);
    } else if (!logBusy) {
      propose(write, leader, nowNanos);
    }
    serveLines(leader, nowNanos);
  }

  /** Another node leads, or none will. */
  private void dismiss(QueuedWrite write) {
    if (write.state == State.RESERVED) {
      queued.moveTo(write, State.ENDED);
    } else {
      queued.refuse(write, availability.redirect());
    }
  }

  /**
   * Proposes, redirects, refuses or queues a new request. Call {@link #drain} first.
   *
   * @param urgent whether the request frees a lock, whatever it looks like
   */
  void offer(WriteRequest request, boolean urgent, long nowNanos) {
    if (availability.mustWait(request, nowNanos) || queued.isBehindHeld(request)) {
      var write = new QueuedWrite(request);
      if (fits(write, queued.refusal(write))) {
        queued.moveTo(write, State.HELD);
      }
      return;
    }
    Leader leader = availability.openLeader();
    if (leader == null) {
      request.waiter().refused(availability.redirect());
      return;
    }
    if (logBusy || flow.mustWait(request, urgent, nowNanos)) {
      throttle(request, urgent, nowNanos);
    } else if (isBehindClaim(request, leader, nowNanos)) {
      var write = new QueuedWrite(request);
      if (fitsByEviction(write, urgent, () -> queued.refusal(write))) {
        enterLine(write, nowNanos);
      }
    } else if (logBusy || propose(request, leader, nowNanos) == Proposal.DEFERRED) {
      throttle(request, urgent, nowNanos);
    }
  }

  private void throttle(WriteRequest request, boolean urgent, long nowNanos) {
    var write = new QueuedWrite(request);
    if (fitsByEviction(write, urgent, () -> flow.refusal(request, urgent))
        && fitsByEviction(write, urgent, () -> queued.refusal(write))) {
      queued.throttle(write, urgent, nowNanos);
    }
  }

  /** As {@link #fits}, after the throttled writes that must yield to this one have left. */
  private boolean fitsByEviction(
      QueuedWrite write, boolean urgent, Supplier<@Nullable Refusal> limit) {
    for (Refusal full = limit.get(); full != null; full = limit.get()) {
      QueuedWrite victim = flow.victimFor(write.request, urgent);
      if (victim == null) {
        return fits(write, full);
      }
      queued.refuse(victim, FlowControl.EVICTED);
    }
    return true;
  }

  /** Refuses a new write if the queue is full. */
  private static boolean fits(QueuedWrite write, @Nullable Refusal full) {
    if (full != null) {
      write.request.waiter().refused(full);
    }
    return full == null;
  }

  /**
   * Whether a write that does not wait for its conditions would take a key whose turn is another's.
   * First passes the keys that have just expired to their lines, or the write would take an expired
   * lock ahead of the waiters.
   */
  private boolean isBehindClaim(WriteRequest request, Leader leader, long nowNanos) {
    if (lines.isEmpty() || logBusy) {
      return false;
    }
    if (request.anyChange(change -> lines.involves(change.key()))) {
      deleteExpired(request, leader, nowNanos);
    }
    serveLines(leader, nowNanos);
    return !logBusy
        && lines.anyClaims()
        && QueuedWrite.turnsOf(request).stream().anyMatch(key -> lines.claimant(key) != null)
        && !leader.writes().isRetry(request);
  }

  /** Puts a write behind the claims on its keys, whatever clock their tickets came from. */
  private void enterLine(QueuedWrite write, long nowNanos) {
    write.ticket = queued.newTicket(nowNanos);
    for (Key key : QueuedWrite.turnsOf(write.request)) {
      QueuedWrite claimant = lines.claimant(key);
      write.ticket = Math.max(write.ticket, claimant == null ? 0 : claimant.ticket);
    }
    queued.moveTo(write, State.IN_LINE);
  }

  /** Serves the lines after a write has joined them. */
  void onJoined(WaitingWrite write, Leader leader, long nowNanos) {
    observe(leader);
    if (leader.writes().isRetry(write.request)) {
      retries.add(write);
    }
    clock.countSleep(nowNanos);
    write.keys.forEach(key -> leader.writes().expirer().deleteIfExpired(key, nowNanos));
    serveLines(leader, nowNanos);
  }

  /**
   * Ends a wait that is over. A write whose conditions fail is proposed all the same, so that its
   * refusal is as certain as any other.
   *
   * @return false if the write still waits for followers, the log or the read lease
   */
  boolean attemptLast(WaitingWrite write, Leader leader, long nowNanos) {
    onJoined(write, leader, nowNanos);
    Line line = write.line;
    if (line == null) {
      return true;
    }
    if (logBusy || availability.mustWait(write.request, nowNanos)) {
      return false;
    }
    if (line.unmet(leader.store()) != null) {
      return propose(write, leader, nowNanos);
    }
    Key claimed = lines.claimedKey(write);
    if (claimed != null && !leader.contact().holdsReadLease(nowNanos)) {
      return false; // another leader may have taken over, where the key is free
    }
    if (claimed != null) {
      List<Key> keys = write.request.changes().stream().map(Change::key).toList();
      String reason = "the wait is over, and it is the turn of a write that has waited longer";
      queued.refuse(
          write, Refusal.conditionUnmet(reason, null).forChange(keys.indexOf(claimed) + 1));
    }
    return claimed != null;
  }

  private void serveLines(Leader leader, long nowNanos) {
    if (lines.isEmpty()) {
      retries.clear();
      return;
    }
    observe(leader);
    while (!logBusy) {
      QueuedWrite retry = retries.poll();
      if (retry != null) {
        if (retry.state == State.IN_LINE && leader.writes().isRetry(retry.request)) {
          propose(retry, leader, nowNanos);
        }
        continue;
      }
      QueuedWrite next = lines.next();
      if (next == null) {
        return;
      }
      takeTurn(next, leader, nowNanos);
    }
  }

  private void takeTurn(QueuedWrite write, Leader leader, long nowNanos) {
    if (write.state == State.RESERVED) {
      lines.stall(write);
    } else if (availability.mustWait(write.request, nowNanos)) {
      awaitsFollowers = true;
      lines.stall(write);
    } else if (awaitsLinks(write, nowNanos)) {
      if (awaitsLinks == null) {
        awaitsLinks = write;
      }
      lines.stall(write);
    } else {
      proposeUnlessExpired(write, leader, nowNanos);
    }
  }

  /**
   * A waiter's conditions may hold only for a value that has expired. If the leader deleted that
   * value while it checked the write, the client would get 412 before its wait is over.
   */
  private void proposeUnlessExpired(QueuedWrite write, Leader leader, long nowNanos) {
    long before = leader.lastVersion();
    Refusal undeleted = deleteExpired(write.request, leader, nowNanos);
    if (leader.lastVersion() != before) {
      return; // it may be another write's turn now
    }
    if (undeleted == null || !(write instanceof WaitingWrite)) {
      propose(write, leader, nowNanos);
    } else if (undeleted.equals(Refusal.LOG_BUSY)) {
      awaitLog();
    } else {
      queued.refuse(write, undeleted);
    }
  }

  /**
   * Deletes the request's expired keys and leases. That includes keys for which nobody waits,
   * because the end of their lease frees others.
   *
   * @return why an expired key with a condition cannot be deleted now; null if none is left
   */
  private @Nullable Refusal deleteExpired(WriteRequest request, Leader leader, long nowNanos) {
    clock.countSleep(nowNanos); // as the leader will, which must not find further values expired
    Refusal undeleted = null;
    for (Change change : request.changes()) {
      Refusal refusal = leader.writes().expirer().deleteIfExpired(change.key(), nowNanos);
      if (undeleted == null && !change.condition().isNone()) {
        undeleted = refusal;
      }
      Key lease = change.lease();
      if (lease != null) {
        leader.writes().expirer().deleteIfExpired(lease, nowNanos);
      }
    }
    return undeleted;
  }

  /** Any key may have changed before this leadership, and any write may have become a retry. */
  private void observe(Leader leader) {
    if (!leader.leadership().equals(observed)) {
      observed = leader.leadership();
      leader.writes().setAppendListener(key -> onAppended(key, leader));
      leader.writes().setWaitingConditions(lines);
      lines.retryAll();
      retries.addAll(lines.writes());
    }
  }

  /**
   * Holds back a write that may free a key, so that it shares its round trip with the next
   * holder's.
   */
  private boolean onAppended(Key key, Leader leader) {
    if (!lines.involves(key)) {
      return false;
    }
    lines.onChanged(key);
    holdingWrites = leader;
    return true;
  }

  /** Sends the writes that were held back. Call this at the end of each step. */
  void sendHeldWrites() {
    if (holdingWrites != null && holdingWrites.isServing()) {
      holdingWrites.writes().sendHeldWrites();
    }
    holdingWrites = null;
  }

  /** Whether the write has left the queue. */
  private boolean propose(QueuedWrite write, Leader leader, long nowNanos) {
    Proposal proposal = propose(write.attempt(new Attempt(write), nowNanos), leader, nowNanos);
    if (proposal == Proposal.APPENDED && write instanceof WaitingWrite waiting) {
      waiting.appended = new Revision(leader.leadership().epoch(), leader.lastVersion());
    }
    return proposal != Proposal.DEFERRED;
  }

  private Proposal propose(WriteRequest request, Leader leader, long nowNanos) {
    long before = leader.lastVersion();
    Proposal proposal = leader.writes().propose(request, nowNanos);
    if (proposal == Proposal.DEFERRED) {
      awaitLog();
    } else if (proposal == Proposal.APPENDED) {
      flow.onAppended(request, before, nowNanos);
      if (!lines.isEmpty()) {
        retries.addAll(queued.copiesOf(request));
      }
    }
    return proposal;
  }

  private void awaitLog() {
    logBusy = true;
    freeBytesWhenBusy = disk.freeBytes();
  }

  /** Takes a write from the queue as soon as the leader has not deferred it. */
  private final class Attempt implements Waiter {

    private final Waiter waiter;

    /** Null once the write has left the queue, so that a pending response does not retain it. */
    private @Nullable QueuedWrite write;

    Attempt(QueuedWrite write) {
      this.write = write;
      this.waiter = write.request.waiter();
    }

    @Override
    public void onProposed(long nowNanos) {
      queued.moveTo(Objects.requireNonNull(write), State.ENDED);
      write = null;
      waiter.onProposed(nowNanos);
    }

    @Override
    public long heapBytes() {
      return waiter.heapBytes();
    }

    @Override
    public Waiter origin() {
      return waiter.origin();
    }

    @Override
    public void onDuplicate() {
      waiter.onDuplicate();
    }

    @Override
    public void completed(WriteResult result, Outcome outcome) {
      waiter.completed(result, outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      waiter.refused(refusal);
    }
  }
}
