package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Runs the application's code, which may block or throw, in no particular order. Thread-safe.
 *
 * <p>One worker runs all tasks while they are short. Only while tasks are queued, a monitor samples
 * the newest worker, and adds another if that one is blocked. A fixed pool would deadlock once all
 * of its threads waited for a queued task.
 */
public final class Callbacks implements Executor {

  private static final long SAMPLE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  /** Slows the growth of a pool that is already large. */
  private static final long SAMPLE_NANOS_PER_WORKER = TimeUnit.MICROSECONDS.toNanos(10);

  /** A thread that is blocked in I/O looks runnable, so a task this long counts as blocked. */
  private static final int MAX_SAMPLES_PER_TASK = 10;

  private static final ThreadLocal<Boolean> IN_CALLBACK = ThreadLocal.withInitial(() -> false);

  private final ClientThreads owner;

  /** Guarded by this, like all fields below. The submitters bound its length. */
  private final Deque<Runnable> queue = new ArrayDeque<>();

  /** Invariant: not null while a task is queued. */
  private @Nullable Worker newest;

  private int workers;
  private boolean monitored;

  /** Null until the first task. */
  private @Nullable Executor threads;

  private static final class Worker {
    @Nullable Thread thread;
    int samplesOfTask;

    boolean sampleIsBlocked() {
      return thread != null
          && switch (thread.getState()) {
            case WAITING, TIMED_WAITING -> true;
            default -> ++samplesOfTask >= MAX_SAMPLES_PER_TASK;
          };
    }
  }

  Callbacks(ClientThreads owner) {
    this.owner = owner;
  }

  /** Whether the current thread runs a callback. */
  public static boolean isCurrentThread() {
    return IN_CALLBACK.get();
  }

  @Override
  public synchronized void execute(Runnable task) {
    queue.addLast(task);
    onQueued();
  }

  public synchronized void executeAll(List<Runnable> tasks) {
    tasks.forEach(this::execute);
  }

  /** Runs a task ahead of the queued ones, because a running callback may be waiting for it. */
  public synchronized void executeFirst(Runnable task) {
    queue.addFirst(task);
    onQueued();
  }

  private void onQueued() {
    if (newest == null) {
      addWorker();
    } else if (!monitored) {
      threads().execute(this::monitor);
      monitored = true;
    }
  }

  private Executor threads() {
    if (threads == null) {
      threads = owner.newPool("callback");
    }
    return threads;
  }

  private void addWorker() {
    Worker worker = new Worker();
    threads().execute(() -> work(worker));
    newest = worker;
    workers++;
  }

  private void work(Worker worker) {
    IN_CALLBACK.set(true);
    for (Runnable task = next(worker); task != null; task = next(worker)) {
      try {
        task.run();
      } catch (Throwable failure) {
        System.getLogger("io.quorate.client").log(Level.WARNING, "a callback has failed", failure);
      }
      owner.resetCurrent();
    }
  }

  private synchronized @Nullable Runnable next(Worker worker) {
    worker.thread = Thread.currentThread();
    worker.samplesOfTask = 0;
    if (queue.isEmpty()) {
      workers--;
      if (worker.equals(newest)) {
        newest = null;
      }
    }
    return queue.poll();
  }

  private void monitor() {
    for (long nanos = SAMPLE_NANOS; nanos > 0; nanos = sample()) {
      LockSupport.parkNanos(nanos);
    }
  }

  /** Returns the time until the next sample, or 0 if none is needed. */
  private synchronized long sample() {
    monitored = false;
    if (newest == null || queue.isEmpty()) {
      return 0;
    }
    if (newest.sampleIsBlocked()) {
      addWorker();
    }
    monitored = true;
    return SAMPLE_NANOS + workers * SAMPLE_NANOS_PER_WORKER;
  }
}
