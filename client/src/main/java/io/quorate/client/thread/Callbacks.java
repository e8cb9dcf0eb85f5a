package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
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

  private static final int INITIAL_CAPACITY = 16;

  private static final ThreadLocal<Boolean> IN_CALLBACK = ThreadLocal.withInitial(() -> false);

  private final ClientThreads owner;

  /** Guarded by this, like all fields below. The submitters bound its length. */
  private Deque<Runnable> queue = new ArrayDeque<>(INITIAL_CAPACITY);

  /** How many tasks the queue takes without growing. */
  private int capacity = INITIAL_CAPACITY;

  /** Invariant: not null while a task is queued. */
  private @Nullable Worker newest;

  private int workers;
  private boolean monitored;

  /** Null until it is needed, like the next field. */
  private @Nullable ThreadPoolExecutor workerPool;

  /** Apart from the workers, so that the monitor never takes the reserved thread. */
  private @Nullable Executor monitorPool;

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
    ensureCapacity(1);
    queue.addLast(task);
    onQueued();
  }

  /** Moves the tasks from the list to the queue: all of them, or after an error possibly none. */
  public synchronized void takeAll(List<Runnable> tasks) {
    ensureCapacity(tasks.size());
    for (int i = 0; i < tasks.size(); i++) {
      queue.addLast(tasks.get(i));
    }
    tasks.clear();
    if (!queue.isEmpty()) {
      onQueued();
    }
    if (queue.size() > 1) {
      onQueued(); // a new worker may block in its first task, and so needs the monitor
    }
  }

  /** Runs a task ahead of the queued ones, because a running callback may be waiting for it. */
  public synchronized void executeFirst(Runnable task) {
    ensureCapacity(1);
    queue.addFirst(task);
    onQueued();
  }

  /** An {@link ArrayDeque} loses all of its elements if the heap is too full for it to grow. */
  private void ensureCapacity(int added) {
    int needed = queue.size() + added;
    if (needed > capacity) {
      Deque<Runnable> larger = new ArrayDeque<>(2 * needed);
      larger.addAll(queue);
      queue = larger;
      capacity = 2 * needed;
    }
  }

  private void onQueued() {
    if (newest == null) {
      addWorker();
    } else if (!monitored) {
      if (monitorPool == null) {
        monitorPool = owner.newPool("callback-monitor");
      }
      owner.execute(monitorPool, this::monitor);
      monitored = true;
    }
  }

  synchronized ThreadPoolExecutor workerPool() {
    if (workerPool == null) {
      workerPool = owner.newPool("callback");
    }
    return workerPool;
  }

  private void addWorker() {
    Worker worker = new Worker();
    owner.execute(workerPool(), () -> work(worker));
    newest = worker;
    workers++;
  }

  private void work(Worker worker) {
    // First, so that the monitor replaces a worker that an error ends at any later point.
    assignThread(worker);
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

  private synchronized void assignThread(Worker worker) {
    worker.thread = Thread.currentThread();
  }

  private synchronized @Nullable Runnable next(Worker worker) {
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
