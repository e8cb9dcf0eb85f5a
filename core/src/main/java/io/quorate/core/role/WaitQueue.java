package io.quorate.core.role;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Leader;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.role.WaitingWrite.State;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.Deadlines;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import java.util.ArrayDeque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Conditional writes that wait until their conditions hold; see docs/design/waiting.md. The queue
 * decides only when a write is proposed. The leader then checks it like any other.
 *
 * <p>Owned by the {@link WriteGate}, so the queue outlasts a change of epoch on the same node.
 */
public final class WaitQueue {

  private static final int TICKETS_PER_MILLI = 1_000;

  /** Waiting writes may take the limit of pending bytes divided by this. */
  private static final int BYTES_DIVISOR = 4;

  private static final Refusal WITHDRAWN =
      new Refusal(Refusal.Kind.NOT_LEADING, "this node has ended the wait; send the write again");

  private final WriteGate gate;
  private final NodeState state;
  private final ClusterClock clock;
  private final LeaderLimits limits;

  /** The queued and reserved writes. The next four fields are about the same ones. */
  private final Set<WaitingWrite> waiting = new LinkedHashSet<>();

  private final WaitLines lines = new WaitLines();
  private final Deadlines<WaitingWrite> deadlines = new Deadlines<>();
  private int places;
  private long sizeBytes;

  /** The keys whose entry or line has changed since the line was served. */
  private final Set<Key> changed = new LinkedHashSet<>();

  /** The keys whose next write is ready, but could not be proposed. */
  private final Set<Key> stalled = new LinkedHashSet<>();

  /** Applied writes whose client is gone. Emptied at the end of each step. */
  private final ArrayDeque<WaitingWrite> orphans = new ArrayDeque<>();

  /** The leadership whose appends are reported to {@link #onAppended}. */
  private Leadership observed = Leadership.NONE;

  /** The last tick at which this node accepted writes. */
  private long lastOpenNanos = Long.MIN_VALUE;

  /** The leader that holds writes back. Invariant: null between steps. */
  private @Nullable Leader handingOver;

  private long lastTicket;
  private long arrivals;

  WaitQueue(WriteGate gate, NodeState state, ClusterClock clock, LeaderLimits limits) {
    this.gate = gate;
    this.state = state;
    this.clock = clock;
    this.limits = limits;
  }

  /** The places in use: one for each key with a condition, of each write that waits. */
  public int places() {
    return places;
  }

  public void add(WaitingWrite write, long nowNanos) {
    if (write.state != State.NEW) {
      return; // withdrawn on its way here
    }
    write.arrival = ++arrivals;
    write.arrivalNanos = nowNanos;
    write.ticket = write.options.ticket() == 0 ? newTicket(nowNanos) : redeem(write);
    write.listener.onQueued(write.ticket);
    moveTo(write, State.QUEUED);
    Leader leader = gate.openLeader();
    if (leader != null && !state.membersAreCurrent()) {
      refuse(write, Refusal.unsupported("waiting writes"));
    } else if (leader != null) {
      write.keys.forEach(key -> leader.deleteIfExpired(key, nowNanos));
      serve(leader, nowNanos);
    } else if (!gate.mustWait(write.request, nowNanos)) {
      proposeLast(write, nowNanos);
    }
    if (write.state == State.QUEUED && isOverLimit()) {
      String reason = waiting.size() - 1 + " writes wait for their condition, and fill the queue";
      refuse(write, new Refusal(Refusal.Kind.TOO_MANY_WAITING, reason));
    }
  }

  private boolean isOverLimit() {
    return places > limits.queuedWrites()
        || (waiting.size() > 1 && sizeBytes > limits.pendingBytes() / BYTES_DIVISOR);
  }

  /** Tickets follow the cluster time, so that they keep their order at the next leader. */
  private long newTicket(long nowNanos) {
    lastTicket = Math.max(lastTicket + 1, clock.millis(nowNanos) * TICKETS_PER_MILLI);
    return lastTicket;
  }

  /** Ends the reservation for the write's ticket, and returns that ticket. */
  private long redeem(WaitingWrite write) {
    long ticket = write.options.ticket();
    WaitingWrite reserved =
        lines.first(
            write.keys.get(0), each -> each.ticket == ticket && each.state == State.RESERVED);
    if (reserved != null) {
      moveTo(reserved, State.ENDED);
    }
    return ticket;
  }

  /** Refuses the write, unless its turn has come. */
  public void withdraw(WaitingWrite write) {
    if (write.state == State.NEW || write.state == State.QUEUED) {
      refuse(write, WITHDRAWN);
    } else if (write.state == State.RESERVED) {
      moveTo(write, State.ENDED);
    }
  }

  /** Withdraws a write whose client will never get the outcome, or revokes it if it is too late. */
  public void abandon(WaitingWrite write) {
    if (!write.abandoned) {
      write.abandoned = true;
      withdraw(write);
      revokeIfOrphaned(write);
    }
  }

  private void revokeIfOrphaned(WaitingWrite write) {
    if (write.abandoned && write.applied != null && write.isRevocable()) {
      orphans.add(write);
    }
  }

  /** Proposes the writes whose turn has come. Call this at the end of each step. */
  public void advance(long nowNanos) {
    while (!orphans.isEmpty()) {
      gate.propose(orphans.remove().revocation(nowNanos), nowNanos);
    }
    if (!waiting.isEmpty()) {
      serveOrDismiss(nowNanos);
    }
    if (handingOver != null && handingOver.isServing()) {
      handingOver.sendHandovers();
    }
    handingOver = null;
  }

  private void serveOrDismiss(long nowNanos) {
    Leader leader = gate.openLeader();
    if (leader != null) {
      serve(leader, nowNanos);
    } else if (!gate.mustWait(waiting.iterator().next().request, nowNanos)) {
      // Another node leads, or none will: the gate redirects or refuses each write.
      List.copyOf(waiting).forEach(write -> dismiss(write, nowNanos));
    }
  }

  /**
   * Keeps a write that does not wait from taking a key that has just been freed, or has expired.
   */
  void serveBefore(WriteRequest request, long nowNanos) {
    Leader leader = waiting.isEmpty() ? null : gate.openLeader();
    if (leader == null) {
      return;
    }
    List<Change> changes = request.changes();
    for (int i = 0; i < changes.size(); i++) {
      onChanged(changes.get(i).key());
    }
    serve(leader, nowNanos);
  }

  private void serve(Leader leader, long nowNanos) {
    if (!leader.leadership().equals(observed)) {
      observed = leader.leadership();
      leader.setAppendListener(key -> onAppended(key, leader));
      waiting.forEach(write -> changed.addAll(write.keys));
    }
    while (!changed.isEmpty()) {
      Key key = changed.iterator().next();
      leader.deleteIfExpired(key, nowNanos);
      WaitingWrite next = lines.next(key, write -> isReady(write, leader));
      if (next != null && next.state == State.QUEUED && !gate.mustWait(next.request, nowNanos)) {
        propose(next, leader, nowNanos);
      } else {
        changed.remove(key);
        if (next != null) {
          stalled.add(key);
        }
      }
    }
  }

  /** The original of a retry may itself have broken the condition. */
  private static boolean isReady(WaitingWrite write, Leader leader) {
    return write.conditionsHold(leader.store())
        || (write.state == State.QUEUED && leader.isRetry(write.request));
  }

  /** Holds back a write that may free a key, so that it shares its round trip with the grant. */
  private boolean onAppended(Key key, Leader leader) {
    if (!lines.contains(key)) {
      return false;
    }
    changed.add(key);
    handingOver = leader;
    return true;
  }

  private void onChanged(Key key) {
    if (lines.contains(key)) {
      changed.add(key);
    } else if (!changed.isEmpty()) {
      changed.remove(key);
    }
  }

  private void propose(WaitingWrite write, Leader leader, long nowNanos) {
    write.keys.forEach(key -> leader.deleteIfExpired(key, nowNanos));
    if (isReady(write, leader)) {
      leader.propose(dequeue(write, nowNanos), nowNanos);
    }
  }

  /** Ends the wait with an ordinary write, so that a refusal is as certain as any other. */
  private void proposeLast(WaitingWrite write, long nowNanos) {
    gate.propose(dequeue(write, nowNanos), nowNanos);
  }

  /** Returns the request to propose, whose timeout begins now. */
  private WriteRequest dequeue(WaitingWrite write, long nowNanos) {
    moveTo(write, State.ENDED);
    write.listener.onProposed(nowNanos);
    return write.request.withWaiter(new Attempt(write), nowNanos + write.options.timeoutNanos());
  }

  private void dismiss(WaitingWrite write, long nowNanos) {
    if (write.state == State.QUEUED) {
      proposeLast(write, nowNanos);
    } else {
      withdraw(write);
    }
  }

  /** Runs the timers. */
  public void tick(long nowNanos) {
    if (!stalled.isEmpty()) {
      stalled.forEach(this::onChanged);
      stalled.clear();
    }
    boolean open = gate.openLeader() != null;
    if (open) {
      lastOpenNanos = nowNanos;
    } else if (!waiting.isEmpty()) {
      expireLeaderless(nowNanos);
    }
    for (WaitingWrite due = deadlines.due(nowNanos); due != null; due = deadlines.due(nowNanos)) {
      if (due.state == State.RESERVED || due.options.endNanos() <= nowNanos) {
        dismiss(due, nowNanos);
      } else if (open) {
        due.reservedUntilNanos = nowNanos + due.options.reserveNanos();
        moveTo(due, State.RESERVED);
        due.listener.onPollEnded();
      } else {
        refuse(due, gate.notLeading());
      }
    }
  }

  /** A node that is cut off must not keep its writes from the new leader. */
  private void expireLeaderless(long nowNanos) {
    for (WaitingWrite write : List.copyOf(waiting)) {
      long sinceNanos = Math.max(lastOpenNanos, write.arrivalNanos);
      if (write.state == State.QUEUED && nowNanos - sinceNanos >= write.options.timeoutNanos()) {
        refuse(write, gate.notLeading());
      }
    }
  }

  /** Refuses every write whose turn has not come. */
  public void stop() {
    List.copyOf(waiting).forEach(this::withdraw);
  }

  private void refuse(WaitingWrite write, Refusal refusal) {
    moveTo(write, State.ENDED);
    write.request.waiter().refused(refusal);
  }

  /** Every change of a write's state goes through here. */
  private void moveTo(WaitingWrite write, State next) {
    if (write.deadline != null) {
      deadlines.remove(write.deadline);
      write.deadline = null;
      waiting.remove(write);
      places -= write.keys.size();
      sizeBytes -= write.request.sizeBytes();
    }
    write.state = next;
    if (next == State.ENDED) {
      lines.remove(write);
    } else {
      lines.add(write);
      write.deadline = deadlines.add(write.deadlineNanos(), write);
      waiting.add(write);
      places += write.keys.size();
      sizeBytes += write.request.sizeBytes();
    }
    onMoved(write);
  }

  /** A write that is not ready moves no line. So a poll costs the same however many others wait. */
  private void onMoved(WaitingWrite write) {
    Leader leader = gate.openLeader();
    boolean mayBeReady = leader == null || isReady(write, leader);
    for (Key key : write.keys) {
      if (mayBeReady || stalled.contains(key)) {
        onChanged(key);
      }
    }
  }

  /** Receives the outcome of a proposed write. */
  private final class Attempt implements Waiter {
    private final WaitingWrite write;

    Attempt(WaitingWrite write) {
      this.write = write;
    }

    @Override
    public void onDuplicate() {
      write.request.waiter().onDuplicate();
    }

    @Override
    public void completed(Write applied, Outcome outcome) {
      write.applied = applied;
      revokeIfOrphaned(write);
      write.request.waiter().completed(applied, outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      write.request.waiter().refused(refusal);
    }
  }
}
