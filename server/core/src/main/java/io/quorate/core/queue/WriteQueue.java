package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.flow.FlowControl;
import io.quorate.core.kv.KeyWaiters;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.queue.QueuedWrite.State;
import io.quorate.core.response.PendingResponses;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import org.jspecify.annotations.Nullable;

/**
 * The only way from a client's request to the leader; see
 * docs/internals/writes.md#waiting-for-a-condition. A request waits here for a leader, for space in
 * the log, for followers that are behind, or in the lines of its keys. Owned by {@code Node}, so
 * the queue outlasts a change of epoch on the same node.
 */
public final class WriteQueue {

  private static final Refusal WITHDRAWN =
      new Refusal(Refusal.Kind.NOT_LEADING, "this node has ended the wait; send the write again");

  private static final Refusal NO_TURN =
      new Refusal(
          Refusal.Kind.QUEUE_TIMEOUT,
          "a key is reserved for a write that has waited longer; send the write again");

  private final LeaderAvailability availability;
  private final QueuedWrites queued;
  private final FlowControl<QueuedWrite> flow;
  private final Dispatcher dispatcher;

  /** The last tick at which this node accepted writes. */
  private long lastOpenNanos = Long.MIN_VALUE;

  public WriteQueue(
      LeaderAvailability availability,
      NodeState state,
      ClusterClock clock,
      LeaderLimits limits,
      PendingResponses responses,
      FlowControl<QueuedWrite> flow) {
    this.availability = availability;
    this.queued = new QueuedWrites(state.store(), clock, limits, responses, flow);
    this.flow = flow;
    this.dispatcher = new Dispatcher(availability, state.disk(), clock, queued, flow);
  }

  /** The places in use: one for each key with a condition, of each write that waits for it. */
  public int places() {
    return queued.places();
  }

  /** As {@code ClientRequests.waiters}. */
  public KeyWaiters waiters(Key key, int limit) {
    return queued.waiters(key, limit);
  }

  /** Whether the next write waits for capacity in the log. */
  public boolean awaitsLog() {
    return dispatcher.isLogBusy();
  }

  /** Whether the links of the default quorum take less than the clients write. */
  public boolean isCongested(long nowNanos) {
    return availability.openLeader() != null
        && !dispatcher.isLogBusy()
        && flow.isCongested(nowNanos);
  }

  /** Whether a write that has to wait for a leader or for capacity would be refused. */
  public boolean isFull() {
    return queued.isFull();
  }

  public boolean isEmpty() {
    return queued.isEmpty();
  }

  /** As {@code ClientRequests.propose}. */
  public void submit(WriteRequest request, long nowNanos) {
    submit(request, /* urgent= */ false, nowNanos);
  }

  private void submit(WriteRequest request, boolean urgent, long nowNanos) {
    if (!queued.isEmpty() || dispatcher.isLogBusy()) {
      dispatcher.drain(nowNanos);
    }
    dispatcher.offer(request, urgent, nowNanos);
  }

  /** Takes a write that is checked once its conditions hold, after those that came before it. */
  public void submit(WaitingWrite write, long nowNanos) {
    if (write.state != State.NEW) {
      return; // withdrawn on its way here
    }
    write.arrivalNanos = nowNanos;
    write.ticket =
        write.options.ticket() == 0 ? queued.newTicket(nowNanos) : write.options.ticket();
    WaitingWrite reserved = queued.reservedFor(write);
    if (reserved != null) {
      queued.moveTo(reserved, State.ENDED);
    }
    Refusal full = queued.refusal(write);
    write.listener.onQueued(write.ticket);
    queued.moveTo(write, State.IN_LINE);
    Leader leader = availability.openLeader();
    if (leader != null
        && write.options.ticket() == 0
        && flow.holdsSmallerQuorum(write.request, nowNanos)) {
      // Throttled in its line, the write would claim its keys and so block default writes.
      queued.refuse(write, FlowControl.BEHIND);
    } else if (leader != null) {
      dispatcher.onJoined(write, leader, nowNanos);
    }
    dispatcher.drain(nowNanos);
    if (full != null && write.state == State.IN_LINE) {
      queued.refuse(write, full); // only now, because a write that need not wait takes no place
    }
  }

  /** Refuses the write, unless its turn has come. */
  public void withdraw(WaitingWrite write) {
    if (write.state == State.RESERVED) {
      queued.moveTo(write, State.ENDED);
    } else if (write.state != State.ENDED) {
      queued.refuse(write, WITHDRAWN);
    }
  }

  /** Withdraws a write whose client will never get the outcome, or revokes it if it is too late. */
  public void abandon(WaitingWrite write, long nowNanos) {
    if (!write.abandoned) {
      write.abandoned = true;
      withdraw(write);
      if (write.mustBeRevoked()) {
        submit(write.revocation(revocationQuorum(write), nowNanos), /* urgent= */ true, nowNanos);
      }
    }
  }

  /** The lock must not stay because its client requested followers that are lost. */
  private int revocationQuorum(WaitingWrite write) {
    int requested = write.request.writeQuorum();
    Leader leader = availability.openLeader();
    return leader == null
        ? requested
        : Math.min(requested, leader.minimum().reachableQuorum(requested));
  }

  /** Proposes the writes whose turn has come. Call this at the end of each step. */
  public void advance(long nowNanos) {
    serveQueued(nowNanos);
    continueExpiry(nowNanos);
    dispatcher.sendHeldWrites();
  }

  private void serveQueued(long nowNanos) {
    if (!queued.isEmpty()) {
      dispatcher.drain(nowNanos);
    }
  }

  /** Between ticks, expired values get only the capacity that no client's write waits for. */
  private void continueExpiry(long nowNanos) {
    Leader leader = availability.openLeader();
    if (leader != null
        && leader.writes().expirer().hasBacklog()
        && !queued.anyHeld()
        && flow.isEmpty()
        && !dispatcher.isLogBusy()) {
      leader.writes().expirer().deleteMoreDue(nowNanos);
      serveQueued(nowNanos); // a write may have waited for one of these keys to be absent
    }
  }

  /** Runs the timers, and deletes expired values. */
  public void tick(long nowNanos) {
    dispatcher.tick();
    Leader leader = availability.openLeader();
    if (leader != null) {
      lastOpenNanos = nowNanos;
      leader.outages().poll(nowNanos);
    } else if (!queued.lines().isEmpty()) {
      expireLeaderless(nowNanos);
    }
    dispatcher.drain(nowNanos);
    for (QueuedWrite due = queued.due(nowNanos); due != null; due = queued.due(nowNanos)) {
      if (due instanceof WaitingWrite waiting) {
        onDue(waiting, leader, nowNanos);
      } else {
        queued.refuse(due, timedOut(due, nowNanos));
      }
    }
    // The delete of an expired value must not overtake the writes that wait for this leader.
    if (leader != null && (!queued.anyHeld() || dispatcher.isLogBusy())) {
      leader.writes().expirer().deleteDue(nowNanos);
    }
  }

  private void onDue(WaitingWrite write, @Nullable Leader leader, long nowNanos) {
    WaitingWrite.Options options = write.options;
    if (write.state == State.RESERVED) {
      queued.moveTo(write, State.ENDED);
    } else if (options.endNanos() <= nowNanos) {
      endWait(write, leader, nowNanos);
    } else if (leader != null) {
      write.dueNanos = nowNanos + options.reserveNanos();
      queued.moveTo(write, State.RESERVED);
      write.listener.onPollEnded();
    } else {
      queued.refuse(write, availability.notLeading());
    }
  }

  /** The last attempt keeps its place while it waits for a leader or the log. */
  private void endWait(WaitingWrite write, @Nullable Leader leader, long nowNanos) {
    if (leader != null && dispatcher.attemptLast(write, leader, nowNanos)) {
      return;
    }
    if (nowNanos - write.options.endNanos() >= write.options.timeoutNanos()) {
      queued.refuse(write, timedOut(write, nowNanos));
    } else {
      write.dueNanos = nowNanos + 1;
      queued.moveTo(write, State.IN_LINE);
    }
  }

  private Refusal timedOut(QueuedWrite write, long nowNanos) {
    if (availability.openLeader() == null || availability.mustWait(write.request, nowNanos)) {
      return availability.notLeading();
    }
    if (dispatcher.isLogBusy()) {
      return Refusal.LOG_BUSY;
    }
    return write.state == State.IN_LINE && !dispatcher.isLineThrottled()
        ? NO_TURN
        : FlowControl.STILL_BEHIND;
  }

  /** A node that is cut off must not keep its waiting writes from the new leader. */
  private void expireLeaderless(long nowNanos) {
    for (QueuedWrite write : queued.lines().writes()) {
      if (write.state == State.IN_LINE
          && write instanceof WaitingWrite waiting
          && nowNanos - Math.max(lastOpenNanos, waiting.arrivalNanos)
              >= waiting.options.timeoutNanos()) {
        queued.refuse(write, availability.notLeading());
      }
    }
  }

  /** Deletes this key's value if it has expired, unless the leadership is being handed over. */
  public void deleteIfExpired(Key key, long nowNanos) {
    Leader leader = availability.openLeader();
    if (leader != null) {
      leader.writes().expirer().deleteIfExpired(key, nowNanos);
    }
  }

  /** Refuses every queued write. */
  public void stop() {
    for (QueuedWrite write = queued.due(Long.MAX_VALUE);
        write != null;
        write = queued.due(Long.MAX_VALUE)) {
      if (write instanceof WaitingWrite waiting) {
        withdraw(waiting);
      } else {
        queued.refuse(write, availability.notLeading());
      }
    }
  }
}
