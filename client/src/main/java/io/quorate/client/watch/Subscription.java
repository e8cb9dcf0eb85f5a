package io.quorate.client.watch;

import io.quorate.client.Event;
import io.quorate.client.HistoryGoneException;
import io.quorate.client.Revision;
import io.quorate.client.UnavailableException;
import io.quorate.client.call.Access;
import io.quorate.client.thread.Completion;
import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The inside of a {@code Watch}: its cursor, and the events that wait for its listener. It can move
 * to any stream that is not past its cursor, and skips what it already has.
 *
 * <p>Guarded by the lock of its {@link Watches}. Only {@link #position}, {@link #isConnected},
 * {@link #end} and its tasks take that themselves. The application's code runs without it.
 */
public final class Subscription {
  private static final long MAX_QUEUED_BYTES = 4 << 20;

  private enum State {
    /** On a stream, or waiting for one. */
    ACTIVE,
    /** Without a stream until the listener has caught up. */
    PAUSED,
    /** A cache that must load its keys again. */
    STALE,
    /** Fails once the listener has caught up. */
    FAILING,
    ENDED
  }

  /** One call of the listener, which has then seen everything through {@code before}. */
  private record Delivery(Revision before, List<Event> events, long bytes) {}

  final WatchFilter filter;
  final int weight;
  public final Completion done;

  private final Watches watches;
  private final Consumer<List<Event>> listener;

  /** Loads a cache again, and returns where to resume; null for a plain watch. */
  private final @Nullable Supplier<Revision> reload;

  private final Deque<Delivery> queue = new ArrayDeque<>(1);
  private long queuedBytes;
  private @Nullable Delivery running;

  /** Whether a task is queued or running. Invariant: there is at most one. */
  private boolean scheduled;

  /** Whether the listener has yet to learn of a reload. */
  private boolean reloaded;

  private State state = State.ACTIVE;
  private @Nullable Throwable failure;

  /** Invariant: null unless {@link State#ACTIVE}. */
  private @Nullable WatchStream stream;

  private boolean connected = true;

  /** See {@link #cursor}. Writes of other keys advance only the stream's position. */
  private Revision received;

  /** The newest epoch seen. */
  private long epoch;

  Subscription(
      Watches watches,
      WatchFilter filter,
      WatchConnector.Start start,
      Consumer<List<Event>> listener,
      @Nullable Supplier<Revision> reload) {
    this.watches = watches;
    this.done = new Completion(watches.threads.callbacks());
    this.filter = filter;
    this.weight = filter.weight();
    this.listener = listener;
    this.reload = reload;
    this.received = start.after();
    this.epoch = start.epoch();
  }

  /** Every matching write through this revision is delivered or queued. */
  Revision cursor() {
    return stream != null && stream.position().isAfter(received) ? stream.position() : received;
  }

  public Revision position() {
    synchronized (watches) {
      Delivery oldest = running != null ? running : queue.peek();
      return oldest == null ? cursor() : oldest.before();
    }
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
      next.add(this);
    }
  }

  /** Waits for another stream. */
  void disconnect() {
    detach();
    connected = false;
    watches.addPending(this);
  }

  private void detach() {
    received = cursor();
    watches.removePending(this);
    if (stream != null) {
      stream.remove(this);
      stream = null;
    }
  }

  /** A new leader may lack writes that a cache has, such as those with w=0. */
  void onEpoch(long seen) {
    if (seen > epoch && state == State.ACTIVE) {
      epoch = seen;
      if (reload != null) {
        suspend(State.STALE);
      }
    }
  }

  /** Handles a final refusal to continue at the cursor. */
  void onRefusal(Throwable cause) {
    if (state != State.ACTIVE) {
      return;
    }
    if (reload != null && cause instanceof HistoryGoneException) {
      suspend(State.STALE);
    } else {
      failure = cause;
      suspend(State.FAILING);
    }
  }

  /** Queues the matching events of one write, which are all after the cursor. */
  void offer(List<Event> events) {
    long bytes = events.stream().mapToLong(event -> Access.get().sizeBytes(event.entry())).sum();
    queue.add(new Delivery(cursor(), List.copyOf(events), bytes));
    account(bytes);
    received = events.get(events.size() - 1).entry().revision();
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
  private void schedule() {
    if (scheduled) {
      return;
    }
    if (reloaded && state != State.ENDED) {
      reloaded = false;
      start(watches.threads.callbacks(), () -> listener.accept(List.of()));
      return;
    }
    if (!queue.isEmpty()) {
      start(watches.threads.callbacks(), this::deliver);
      return;
    }
    switch (state) {
      case PAUSED -> {
        state = State.ACTIVE;
        watches.addPending(this);
      }
      case STALE -> start(watches.reloads, this::reloadCache);
      case FAILING -> start(watches.threads.callbacks(), () -> end(failure));
      case ACTIVE, ENDED -> {}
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

  private void reloadCache() {
    if (done.isDone()) {
      return;
    }
    try {
      Revision loaded = Objects.requireNonNull(reload).get();
      synchronized (watches) {
        if (state == State.STALE) {
          received = loaded;
          reloaded = true;
          state = State.ACTIVE;
          disconnect();
        }
      }
    } catch (UnavailableException notYet) {
      // The cache stays stale, so this task is scheduled again.
      LockSupport.parkNanos(WatchScheduler.RETRY_NANOS);
    }
  }

  /** Ends the watch: with this failure, or as closed. */
  public void end(@Nullable Throwable cause) {
    synchronized (watches) {
      detach();
      truncate(0);
      state = State.ENDED;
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
