package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.RejectedException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.call.Access;
import io.quorate.client.thread.Completion;
import io.quorate.client.thread.Warnings;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The inside of a {@code Watch}: its cursor, and the events that wait for its listener. It can move
 * to any stream that is not past its cursor, and skips what it already has.
 *
 * <p>Guarded by the lock of its {@link Watches}. Only its public methods and its tasks take that
 * themselves. The application's code runs without it.
 */
public final class Subscription {
  private static final long MAX_QUEUED_BYTES = 4 << 20;
  private static final long PAUSE_AFTER_REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  private enum State {
    /** On a stream, or waiting for one. */
    ACTIVE,
    /** Without a stream until the listener has caught up. */
    PAUSED,
    /** Pauses after a refusal. A live copy must also consult the leader, and perhaps reload. */
    STALE,
    /** Fails once the listener has caught up. */
    FAILING,
    ENDED
  }

  /**
   * One call of the listener, which has then seen everything through {@code before}.
   *
   * @param freshNanos when {@code before} was last known to be up to date
   */
  private record Delivery(Revision before, long freshNanos, List<Event> events, long bytes) {}

  final WatchFilter filter;
  final int weight;
  public final Completion done;

  private final Watches watches;
  private final Warnings warnings;
  private final Consumer<List<Event>> listener;

  /** Null for a plain watch. */
  private final @Nullable LiveCopy copy;

  private final Freshness freshness;

  /** Null for a plain watch. */
  private @Nullable Lag lag;

  private final Deque<Delivery> queue = new ArrayDeque<>(1);
  private long queuedBytes;
  private @Nullable Delivery running;

  /** Whether a task is queued or running. Invariant: there is at most one. */
  private boolean scheduled;

  private State state = State.ACTIVE;

  /** The refusal that has led to {@link State#STALE} or {@link State#FAILING}, if any. */
  private @Nullable Throwable failure;

  /** Since when the state is {@link State#STALE}. */
  private long staleNanos;

  /** The pause before a subscription that is {@link State#STALE} next tries to resume. */
  private long resumeDelayNanos;

  /** Invariant: null unless {@link State#ACTIVE}. */
  private @Nullable WatchStream stream;

  private boolean connected = true;

  /** See {@link #cursor}. Writes of other keys advance only the stream's position. */
  private Revision received;

  /** When {@link #received} was last known to be up to date. Matters only for a copy. */
  private long receivedNanos;

  Subscription(
      Watches watches,
      WatchFilter filter,
      Revision after,
      Consumer<List<Event>> listener,
      @Nullable LiveCopy copy) {
    this.watches = watches;
    this.done = new Completion(watches.threads.callbacks());
    String subject = (copy == null ? "the watch of '" : "the cache of '") + filter.text() + "'";
    this.warnings = new Warnings(watches.threads.callbacks(), subject);
    this.filter = filter;
    this.weight = filter.weight();
    this.listener = listener;
    this.copy = copy;
    this.received = after;
    this.receivedNanos = copy == null ? 0 : copy.leader().requestedNanos();
    this.freshness = new Freshness(receivedNanos);
    this.lag = copy == null ? null : new Lag(copy.leader());
  }

  boolean isCopy() {
    return copy != null;
  }

  /** Every matching write through this revision is delivered or queued. */
  Revision cursor() {
    return stream != null && stream.position().isAfter(received) ? stream.position() : received;
  }

  public Revision position() {
    synchronized (watches) {
      Delivery oldest = oldestDelivery();
      Revision delivered = oldest == null ? cursor() : oldest.before();
      return copy == null ? delivered : copy.position(delivered);
    }
  }

  /** When a live copy was last known to be up to date; empty while it counts as current. */
  public Optional<Instant> staleSince() {
    synchronized (watches) {
      Delivery oldest = oldestDelivery();
      return freshness.staleSince(oldest == null ? cursorNanos() : oldest.freshNanos());
    }
  }

  private @Nullable Delivery oldestDelivery() {
    return running != null ? running : queue.peek();
  }

  /** When the {@link #cursor} was last known to be up to date. */
  private long cursorNanos() {
    if (stream == null || copy == null || lag == null || !copy.isCaughtUpAt(stream.position())) {
      return receivedNanos;
    }
    long freshNanos = lag.freshNanos(stream.position(), stream.flowingNanos());
    return freshNanos - receivedNanos > 0 ? freshNanos : receivedNanos;
  }

  public boolean isConnected() {
    synchronized (watches) {
      return connected && (state == State.ACTIVE || state == State.PAUSED);
    }
  }

  long queuedBytes() {
    return queuedBytes;
  }

  /** Does nothing if the subscription was paused or rewound while the stream was being opened. */
  void moveTo(WatchStream next) {
    if (state == State.ACTIVE && !next.position().isAfter(cursor())) {
      detach();
      stream = next;
      connected = true;
      warnings.onSuccess();
      next.add(this);
      if (copy != null && copy.awaitedVersion() >= 0) {
        next.wakeAt(copy.awaitedVersion(), this);
      }
    }
  }

  /** Waits for another stream. */
  void disconnect() {
    if (copy == null) {
      awaitStream();
    } else {
      interrupt();
    }
  }

  private void awaitStream() {
    detach();
    connected = false;
    watches.addPending(this);
  }

  private void detach() {
    received = cursor();
    receivedNanos = cursorNanos();
    watches.removePending(this);
    if (stream != null) {
      stream.remove(this);
      stream = null;
    }
  }

  /** A new leader may lack writes that a copy has, such as those with w=0. */
  void onEpoch(long seen) {
    if (state == State.ACTIVE && copy != null && seen > copy.leader().epoch()) {
      interrupt();
    }
  }

  /** Takes the leader's position, which a copy has to reach soon to stay current. */
  void onLeader(LeaderPositions.Position leader) {
    if (state != State.ACTIVE || copy == null || lag == null || !leader.isAfter(copy.leader())) {
      return;
    }
    if (!leader.hasSameLeader(copy.leader())) {
      interrupt();
    } else if (stream != null
        && !stream.isOnLeader()
        && lag.isExcessive(stream.position(), stream.flowingNanos())) {
      watches.leaveLagging(stream);
    } else {
      receivedNanos = cursorNanos();
      lag.await(leader);
    }
  }

  /** Handles a final refusal to continue at the cursor. */
  void onRefusal(Throwable cause) {
    if (state != State.ACTIVE) {
      return;
    }
    failure = cause;
    if (copy != null && cause instanceof HistoryGoneException) {
      interrupt();
    } else if (canPass(cause)) {
      pauseAfter(cause);
      interrupt();
    } else {
      freshness.onInterrupted();
      suspend(State.FAILING);
    }
  }

  /**
   * A copy also waits for a token with more rights, because it reports itself as stale meanwhile.
   */
  private boolean canPass(Throwable refusal) {
    return refusal instanceof RejectedException rejected
        && (watches.caller.canPass(rejected)
            || (copy != null && rejected.status() == 403 && watches.caller.hasTokenSource()));
  }

  /** A stream alone cannot make a copy current again, because its node may have no leader. */
  private void interrupt() {
    freshness.onInterrupted();
    staleNanos = System.nanoTime();
    suspend(State.STALE);
  }

  /** Queues the matching events of one write, which are all after the cursor. */
  void offer(List<Event> events) {
    Revision last = events.get(events.size() - 1).entry().revision();
    if (copy != null && copy.leader().mayLack(last)) {
      // A node that has missed the failover still serves the writes that were lost in it.
      onRefusal(new HistoryGoneException("the leader may lack the write " + last));
      return;
    }
    long bytes = events.stream().mapToLong(event -> Access.get().sizeBytes(event.entry())).sum();
    queue.add(new Delivery(cursor(), cursorNanos(), List.copyOf(events), bytes));
    account(bytes);
    received = last;
    if (queuedBytes - bytes > MAX_QUEUED_BYTES) {
      suspend(State.PAUSED);
    }
    schedule();
  }

  /** Drops the newer half of the queue, to be fetched again from the cluster's history. */
  void shed() {
    if (state == State.ACTIVE) {
      suspend(State.PAUSED);
    }
    truncate(queuedBytes / 2);
  }

  private void truncate(long maxBytes) {
    while (queuedBytes > maxBytes) {
      Delivery dropped = queue.removeLast();
      account(-dropped.bytes());
      received = dropped.before();
      receivedNanos = dropped.freshNanos();
    }
  }

  private void account(long bytes) {
    queuedBytes += bytes;
    watches.account(bytes);
  }

  private void suspend(State reason) {
    detach();
    state = reason;
    schedule();
  }

  /** Starts the next task, if there is none. One call per task lets the watches take turns. */
  void schedule() {
    if (scheduled || state == State.ENDED) {
      return;
    }
    if (!queue.isEmpty()) {
      start(watches.threads.callbacks(), this::deliver);
      return;
    }
    Revision delivered = cursor();
    if (copy != null && copy.canAdvance(delivered)) {
      start(watches.threads.callbacks(), () -> copy.advance(delivered));
      return;
    }
    switch (state) {
      case PAUSED -> {
        state = State.ACTIVE;
        if (copy == null) {
          watches.addPending(this);
        } else {
          interrupt();
        }
      }
      case STALE -> start(this::reloadAfterDelay, this::resume);
      case FAILING -> start(watches.threads.callbacks(), () -> end(failure));
      case ACTIVE, ENDED -> {}
    }
  }

  /** Waits on the timer, because all copies share the few threads for reloads. */
  private void reloadAfterDelay(Runnable task) {
    if (resumeDelayNanos == 0) {
      watches.reloads.execute(task);
    } else {
      watches.threads.schedule(() -> watches.reloads.execute(task), resumeDelayNanos);
    }
  }

  private void start(Executor executor, Runnable task) {
    scheduled = true;
    executor.execute(
        () -> {
          try {
            task.run();
          } catch (Throwable thrown) {
            watches.threads.callbacks().execute(() -> end(thrown));
            return;
          }
          synchronized (watches) {
            running = null;
            scheduled = false;
            schedule();
          }
        });
  }

  private void deliver() {
    Delivery next;
    synchronized (watches) {
      next = queue.poll();
      if (next == null) {
        return;
      }
      account(-next.bytes());
      running = next;
    }
    listener.accept(next.events());
  }

  /** Unless this succeeds, the state stays {@link State#STALE}, and the task is scheduled again. */
  private void resume() {
    Revision delivered;
    long sinceNanos;
    Throwable refusal;
    synchronized (watches) {
      if (state != State.STALE) {
        return;
      }
      if (copy == null) {
        activate();
        return;
      }
      delivered = received;
      sinceNanos = staleNanos;
      refusal = failure;
    }
    try {
      Revision after = copy.resume(delivered, sinceNanos, refusal instanceof HistoryGoneException);
      onResumed(after, copy.leader());
    } catch (UnavailableException notYet) {
      synchronized (watches) {
        resumeDelayNanos = WatchScheduler.RETRY_NANOS;
      }
    } catch (RejectedException refused) {
      if (!canPass(refused)) {
        throw refused;
      }
      synchronized (watches) {
        pauseAfter(refused);
      }
    }
  }

  private void pauseAfter(Throwable refusal) {
    warnings.onFailure("is refused, and keeps trying", refusal);
    resumeDelayNanos = PAUSE_AFTER_REFUSAL_NANOS;
  }

  private void onResumed(Revision after, LeaderPositions.Position leader) {
    synchronized (watches) {
      if (state == State.STALE) {
        received = after;
        lag = new Lag(leader);
        activate();
      }
    }
  }

  private void activate() {
    failure = null;
    resumeDelayNanos = 0;
    state = State.ACTIVE;
    awaitStream();
  }

  /** Ends the watch: with this failure, or as closed. */
  public void end(@Nullable Throwable cause) {
    synchronized (watches) {
      detach();
      truncate(0);
      state = State.ENDED;
      freshness.onInterrupted();
      watches.remove(this);
    }
    if (cause == null) {
      done.complete(null);
    } else if (!done.isDone()) {
      Watches.log().log(
          Level.WARNING,
          "the watch of '" + filter.text() + "' has failed after " + position(),
          cause);
      done.complete(cause);
    }
  }
}
