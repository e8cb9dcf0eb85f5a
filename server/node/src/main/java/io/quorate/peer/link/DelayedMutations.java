package io.quorate.peer.link;

import io.netty.channel.EventLoop;
import io.quorate.core.data.Mutation;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes to one follower whose injected delay is not over. Each moves to its sender's queue
 * when it is due, never earlier. The timer fires a little earlier, by a {@link TimerLead}, so that
 * the loop is awake by then. Owned by the leader's loop.
 */
final class DelayedMutations {

  /** The mutations of a write, which share one delay, and when it is over. */
  record Due(List<Mutation> write, long dueNanos) {

    /** Whether the mutations are those of several dependent writes. */
    boolean isGroup() {
      return write.size() > write.get(0).attributes().mutationsAfter() + 1;
    }
  }

  private final EventLoop loop;
  private final LongSupplier clock;
  private final InjectedDelay delay;
  private final Queue<Due> due;
  private final Runnable onDue;

  /** Ordered by due time. Together with the writes that are due, bounded by the core's window. */
  private final PriorityQueue<Due> waiting =
      new PriorityQueue<>((one, other) -> Long.compare(one.dueNanos() - other.dueNanos(), 0));

  private final TimerLead lead;

  /** Set for the first waiting write. Invariant: null if and only if none waits. */
  private @Nullable ScheduledFuture<?> timer;

  /** The due time of the write that the timer is set for. */
  private long dueNanos;

  /** When the timer fires: {@link #dueNanos} minus the lead. */
  private long fireNanos;

  /**
   * Starts empty.
   *
   * @param clock by which delays are measured
   * @param due receives the writes whose delay is over, in the order in which they came due
   * @param onDue called once for all that came due together
   */
  DelayedMutations(
      EventLoop loop, LongSupplier clock, InjectedDelay delay, Queue<Due> due, Runnable onDue) {
    this.loop = loop;
    this.clock = clock;
    this.delay = delay;
    this.due = due;
    this.onDue = onDue;
    this.lead = new TimerLead(clock.getAsLong());
  }

  void clear() {
    waiting.clear();
    cancelTimer();
  }

  /** Draws the write's delay, which begins now. */
  void add(List<Mutation> write, long nowNanos) {
    waiting.add(new Due(write, nowNanos + delay.drawNanos()));
    setTimer();
  }

  /** Sets the timer for the next write to come due, unless it fires early enough already. */
  private void setTimer() {
    Due next = waiting.peek();
    if (next == null || (timer != null && next.dueNanos() - dueNanos >= 0)) {
      return;
    }
    cancelTimer();
    long now = clock.getAsLong();
    dueNanos = next.dueNanos();
    fireNanos = Math.max(dueNanos - lead.nanos(now) - now, 0) + now;
    timer = loop.schedule(this::fire, fireNanos - now, TimeUnit.NANOSECONDS);
  }

  private void cancelTimer() {
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }

  private void fire() {
    long now = clock.getAsLong();
    lead.fired(now - fireNanos, dueNanos - now);
    releaseDue();
  }

  /**
   * Moves the writes that are due to the sender's queue. If nothing is due yet, keeps the loop
   * spinning, for no longer than the lead: each turn checks again, after it has checked for I/O.
   */
  private void releaseDue() {
    long now = clock.getAsLong();
    if (dueNanos - now > 0) {
      timer = loop.schedule(this::releaseDue, 0, TimeUnit.NANOSECONDS);
      return;
    }
    timer = null;
    for (Due next = waiting.peek();
        next != null && next.dueNanos() - now <= 0;
        next = waiting.peek()) {
      due.add(waiting.remove());
    }
    setTimer();
    onDue.run();
  }
}
