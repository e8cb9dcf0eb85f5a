package io.quorate.client.call;

import io.quorate.client.QuorateException;
import io.quorate.client.Watch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A call in the {@link Scheduler}. The submitting thread sets it up. From then on, only {@link
 * #result} is shared, and the rest is confined to the event loop.
 */
abstract sealed class Task<T> permits CallTask, JobTask {
  private static final long FULL_HEAP_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

  /** Who gets the result. */
  enum Origin {
    /** A thread that waits. No code of the application depends on the future. */
    BLOCKING,
    ASYNC,
    /** An asynchronous call from a callback or a job, which may wait for the result. */
    NESTED,
    /**
     * The {@link WriteGatherer}, on the loop. The list's members count as open calls, not the list.
     */
    LIST
  }

  /** If the application completes or cancels this future, nothing more is sent. */
  final CompletableFuture<T> result;

  final Scheduler scheduler;
  final CallGroup group;
  final Origin origin;

  /** Null unless the task has to keep its place among the writes of its thread. */
  WriteOrder.@Nullable Entry order;

  /** Returns the task's share of the memory budget. */
  Runnable release = () -> {};

  /** Creates the task that replaces this one if the cluster rejects it. Usually null. */
  @Nullable Supplier<Task<T>> fallback;

  /** The list that carries the task's write at present; else null. */
  @Nullable CallTask<?> carrier;

  /** Null without a listener, and once the task is reported. */
  Reporter.@Nullable Observation observation;

  /** The attempts that have ended, including those in a list. */
  int attemptCount;

  /** Whether the task has failed while it waited. It keeps its place, and is never started. */
  boolean expired;

  /** Whether the task has ended through a failure of the scheduler, which now ignores it. */
  boolean aborted;

  /** Whether the {@link Dispatcher} still counts the task as open. */
  boolean counted = true;

  /** This field and the next two belong to {@link OpenTasks}. */
  @Nullable Task<?> older;

  @Nullable Task<?> newer;
  boolean wasOverdue;

  /** When the timeout began to run. */
  long startNanos;

  Task(Scheduler scheduler, CallGroup group, Origin origin) {
    this.scheduler = scheduler;
    this.group = group;
    this.origin = origin;
    this.result = new CompletableFuture<>();
  }

  /** Takes over a task's result, its place in the order and its share of the budget. */
  Task(Task<T> replaced, CallGroup group) {
    this.scheduler = replaced.scheduler;
    this.group = group;
    this.origin = replaced.origin;
    this.result = replaced.result;
    this.order = replaced.order;
    this.release = replaced.release;
    this.startNanos = replaced.startNanos;
  }

  /** Starts the task, which eventually calls {@link Scheduler#finish} once. */
  abstract void start();

  /** Whether the task has started, and should have called {@link Scheduler#finish} by now. */
  abstract boolean isOverdue(long nowNanos);

  /** Releases what an {@link #aborted} task holds, whether or not it has started. */
  abstract void stop();

  /** Whether the task may change the store. */
  abstract boolean writes();

  /** Whether the task counts towards the capacity of its group while it runs. */
  final boolean isLimited() {
    return origin == Origin.ASYNC || origin == Origin.NESTED;
  }

  /** Starts the timeout no earlier than this. A wait behind calls that succeed is no failure. */
  final void deferTimeout(long progressNanos) {
    if (progressNanos - startNanos > 0) {
      startNanos = progressNanos;
    }
  }

  final void report(@Nullable Throwable failure) {
    if (observation != null) {
      observation.end(attemptCount, failure);
      observation = null;
    }
  }

  /** Fails a task that has not started, or that is aborted. */
  final void expire(QuorateException reason) {
    expired = true;
    report(reason);
    release.run();
    release = () -> {};
    scheduler.callbacks.executeFirst(() -> fail(reason));
  }

  final void complete(@Nullable T value, @Nullable Throwable failure) {
    release.run();
    if (failure != null) {
      fail(failure);
    } else if (!result.complete(value)) {
      discard(value);
    }
  }

  /** Unlike a value, a failure takes memory to store, and nothing else would end the call. */
  private void fail(Throwable failure) {
    while (!result.isDone()) {
      try {
        result.completeExceptionally(failure);
      } catch (OutOfMemoryError fullHeap) {
        LockSupport.parkNanos(FULL_HEAP_PAUSE_NANOS);
      }
    }
  }

  /** Closes a result that nobody will get. */
  final void discard(@Nullable T value) {
    if (value instanceof Watch unwanted) {
      unwanted.close();
    }
  }
}
