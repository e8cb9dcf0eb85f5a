package io.quorate.client.thread;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionHandler;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Creates and ends all threads of one client. They are daemons, have the context class loader of
 * the thread that has built the client, and inherit no thread-local values. Thread-safe.
 *
 * <p>The process may be at its limit of threads at any moment. Work that someone waits for then
 * starts late, and is never dropped: see {@link #start} and {@link #reserve}.
 */
public final class ClientThreads implements ThreadFactory {
  private static final String PREFIX = "quorate-";
  private static final long IDLE_SECONDS = 10;
  private static final long POLL_MILLIS = 10;

  /** For the tasks that a closing client has just given to its threads. */
  private static final long MIN_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(300);

  private static final long WAIT_AFTER_INTERRUPT_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();
  private final Callbacks callbacks = new Callbacks(this);

  private final DeferredStarts starts = new DeferredStarts(this::timer);
  private final ThreadFactory source;
  private volatile boolean reserved;

  /**
   * May include threads that have ended. Weak, because some never start. Guarded by this, like all
   * fields below.
   */
  private final Set<Thread> owned = Collections.newSetFromMap(new WeakHashMap<>());

  /** The owned threads that close the client. They are neither awaited nor interrupted. */
  private final Set<Thread> closing = new HashSet<>();

  private final List<ExecutorService> pools = new ArrayList<>();
  private @Nullable ScheduledThreadPoolExecutor timer;
  private boolean closed;

  /** The threads of one pool. A task that comes after its shutdown gets a thread of its own. */
  private final class PoolThreads implements ThreadFactory, RejectedExecutionHandler {
    private final String purpose;

    PoolThreads(String purpose) {
      this.purpose = purpose;
    }

    @Override
    public Thread newThread(Runnable task) {
      return create(purpose, task);
    }

    @Override
    public void rejectedExecution(Runnable task, ThreadPoolExecutor pool) {
      start(purpose, task);
    }
  }

  public ClientThreads() {
    this(task -> new Thread(null, task, PREFIX, 0, /* inheritThreadLocals= */ false));
  }

  /** Takes the threads from this factory. */
  public ClientThreads(ThreadFactory source) {
    this.source = source;
  }

  public Callbacks callbacks() {
    return callbacks;
  }

  /** A thread for the timer of a transport. */
  @Override
  public Thread newThread(Runnable task) {
    return create("timer", task);
  }

  /** A new thread that has not been started. */
  public Thread create(String purpose, Runnable task) {
    Thread thread = source.newThread(task);
    thread.setName(PREFIX + purpose);
    thread.setDaemon(true);
    adopt(thread);
    return thread;
  }

  /** Runs a task on a new thread, as soon as there is one. The callers must bound their number. */
  public void start(String purpose, Runnable task) {
    starts.run(() -> create(purpose, task).start());
  }

  /** Runs a task on a new thread now. Returns false if there is none to be had. */
  public boolean tryStart(String purpose, Runnable task) {
    boolean started = DeferredStarts.tryOnce(() -> create(purpose, task).start());
    if (started) {
      retryStarts();
    }
    return started;
  }

  /** Repeats failed starts now. The timer does so by itself, unless an error has struck it, too. */
  public void retryStarts() {
    starts.retry();
  }

  /** Gives a task to a pool of {@link #newPool(String)}, as soon as that has a thread for it. */
  void execute(Executor pool, Runnable task) {
    try {
      pool.execute(task);
    } catch (OutOfMemoryError noThread) {
      starts.run(() -> pool.execute(task));
    }
  }

  /**
   * Keeps the timer's thread and one for callbacks until the client is closed. This must precede
   * all work in the background: the first thread repeats failed starts, and the second completes
   * futures meanwhile. Returns false if the threads are not to be had.
   */
  public boolean reserve() {
    if (!reserved
        && DeferredStarts.tryOnce(() -> keepOneThread(timer()))
        && DeferredStarts.tryOnce(() -> keepOneThread(callbacks.workerPool()))) {
      reserved = true;
    }
    return reserved;
  }

  private static void keepOneThread(ThreadPoolExecutor pool) {
    pool.allowCoreThreadTimeOut(false);
    pool.setCorePoolSize(1);
    pool.prestartCoreThread();
  }

  /** Takes over a thread that a library has created. */
  public synchronized void adopt(Thread thread) {
    thread.setContextClassLoader(loader);
    for (Thread other : List.copyOf(owned)) {
      if (other.getState() == Thread.State.TERMINATED) {
        owned.remove(other);
      }
    }
    owned.add(thread);
  }

  /** Undoes what the application's code may have done to the current thread. */
  void resetCurrent() {
    Thread.interrupted();
    Thread.currentThread().setContextClassLoader(loader);
  }

  /**
   * A pool with a thread for each running task. It refuses a task with an {@link OutOfMemoryError}
   * if no thread is to be had.
   */
  public ThreadPoolExecutor newPool(String purpose) {
    return newPool(purpose, 0, Integer.MAX_VALUE, new SynchronousQueue<>());
  }

  /** A pool of up to this many threads, which takes every task. The submitters bound its queue. */
  public Executor newPool(String purpose, int size) {
    ThreadPoolExecutor pool = newPool(purpose, size, size, new LinkedBlockingQueue<>());
    Runnable addThread = pool::prestartCoreThread;
    return task -> {
      // After a failure of execute(), nobody could tell whether the task is queued.
      pool.getQueue().add(task);
      if (pool.isShutdown() && pool.remove(task)) {
        start(purpose, task);
      } else {
        starts.run(addThread);
      }
    };
  }

  private ThreadPoolExecutor newPool(
      String purpose, int core, int max, BlockingQueue<Runnable> queue) {
    PoolThreads threads = new PoolThreads(purpose);
    return register(
        new ThreadPoolExecutor(core, max, IDLE_SECONDS, TimeUnit.SECONDS, queue, threads, threads));
  }

  private synchronized <T extends ThreadPoolExecutor> T register(T pool) {
    pool.allowCoreThreadTimeOut(true);
    pools.add(pool);
    if (closed) {
      pool.shutdown();
    }
    return pool;
  }

  /** Runs a task later, unless the client is closed by then. The task must not block. */
  public Future<?> schedule(Runnable task, long delayNanos) {
    return timer().schedule(task, delayNanos, TimeUnit.NANOSECONDS);
  }

  /** As {@link #schedule}, but returns false if the timer has no thread. */
  public boolean trySchedule(Runnable task, long delayNanos) {
    return DeferredStarts.tryOnce(() -> timer().prestartCoreThread())
        && DeferredStarts.tryOnce(() -> schedule(task, delayNanos));
  }

  private synchronized ScheduledThreadPoolExecutor timer() {
    if (timer == null) {
      var created =
          new ScheduledThreadPoolExecutor(
              1, new PoolThreads("renewer"), new ThreadPoolExecutor.DiscardPolicy());
      created.setRemoveOnCancelPolicy(true);
      created.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
      created.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
      timer = register(created);
    }
    return timer;
  }

  /** Exempts the current thread from {@link #close}. Returns false if it is the application's. */
  public synchronized boolean exemptCurrent() {
    boolean own = owned.contains(Thread.currentThread());
    if (own) {
      closing.add(Thread.currentThread());
    }
    return own;
  }

  public void interrupt(String purpose) {
    for (Thread thread : others()) {
      if (thread.getName().equals(PREFIX + purpose)) {
        thread.interrupt();
      }
    }
  }

  /** Ends the pools, waits for all threads, and interrupts those that outlast the deadline. */
  public void close(long deadlineNanos) {
    starts.close();
    synchronized (this) {
      closed = true;
      for (ExecutorService pool : pools) {
        pool.shutdown();
      }
    }
    long now = System.nanoTime();
    if (awaitOthers(now + Math.max(MIN_WAIT_NANOS, deadlineNanos - now))) {
      return;
    }
    others().forEach(Thread::interrupt);
    if (!awaitOthers(System.nanoTime() + WAIT_AFTER_INTERRUPT_NANOS)) {
      List<String> names = others().stream().map(Thread::getName).toList();
      System.getLogger("io.quorate.client")
          .log(
              Level.WARNING,
              "the client is closed, but the application's code still blocks these threads: "
                  + names);
    }
  }

  /** Keeps an interrupt for the caller. Returns whether the threads have ended. */
  private boolean awaitOthers(long deadlineNanos) {
    boolean interrupted = false;
    List<Thread> running = others();
    for (; !running.isEmpty() && deadlineNanos - System.nanoTime() > 0; running = others()) {
      try {
        running.get(0).join(POLL_MILLIS);
      } catch (InterruptedException kept) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return running.isEmpty();
  }

  private synchronized List<Thread> others() {
    List<Thread> running = new ArrayList<>();
    for (Thread thread : owned) {
      if (thread.isAlive() && !closing.contains(thread) && !thread.equals(Thread.currentThread())) {
        running.add(thread);
      }
    }
    return running;
  }
}
