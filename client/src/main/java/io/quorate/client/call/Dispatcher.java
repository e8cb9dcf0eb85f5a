package io.quorate.client.call;

import io.quorate.client.CallReport;
import io.quorate.client.QuorateException;
import io.quorate.client.UnavailableException;
import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.Callbacks;
import io.quorate.client.thread.ClientThreads;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides where a call runs, and slows down callers that outrun the cluster. Thread-safe.
 *
 * <p>Concurrent calls share the event loop's connections. A blocking call that would share nothing
 * runs on its own thread instead. That saves two thread handoffs, and a short program never pays
 * for starting Netty.
 */
public final class Dispatcher {
  private static final int BUDGET_BYTES = 32 << 20;

  /** What an open call costs besides its body. */
  private static final int CALL_BYTES = 2 << 10;

  /** How many concurrent calls that cannot be pipelined may each open a connection. */
  private static final int MAX_UNSHARED_CALLS = 32;

  private static final long IDLE_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

  private final Transport transport;
  private final Router router;
  private final Caller caller;
  private final Calls calls;
  private final Duration timeout;

  /**
   * Weak, so that a container's thread does not keep the application's class loader alive. The open
   * writes refer to their order, and an empty one can be replaced.
   */
  @SuppressWarnings("ThreadLocalUsage") // one order for each thread and client
  private final ThreadLocal<WeakReference<WriteOrder>> orders = new ThreadLocal<>();

  /**
   * Callbacks count as one thread, because successive calls of a listener run on different ones.
   */
  private final WriteOrder callbackOrder = new WriteOrder();

  /** The memory for open asynchronous calls. Separate budgets keep writes from blocking others. */
  private final Semaphore writeBudget = new Semaphore(BUDGET_BYTES, true);

  private final Semaphore readBudget = new Semaphore(BUDGET_BYTES, true);

  /** One for each {@link JobTask#callerDepth} from 1, since the outer calls still hold theirs. */
  private final Semaphore[] nestedBudgets = new Semaphore[JobTask.MAX_DEPTH];

  /** A few renewals at a time do without the loop, whose start could outlast a short lock. */
  private final Semaphore threadedRenewals = new Semaphore(8);

  /** Submits renewals, one for each lock or lease at most, because {@link #enter} can block. */
  private final Executor renewalStarter;

  private final Semaphore unsharedCalls = new Semaphore(MAX_UNSHARED_CALLS);

  /** The open calls. The loop ends once the client is closed and this is 0. */
  private final AtomicInteger open = new AtomicInteger();

  /** Null until a call needs the loop, and again after its end. Written under this. */
  private volatile @Nullable Scheduler scheduler;

  public Dispatcher(
      Transport transport, Router router, Caller caller, Calls calls, Duration timeout) {
    this.transport = transport;
    this.router = router;
    this.caller = caller;
    this.calls = calls;
    this.timeout = timeout;
    this.renewalStarter = caller.threads().newPool("renewal-starter", 1);
    for (int i = 0; i < nestedBudgets.length; i++) {
      nestedBudgets[i] = new Semaphore(BUDGET_BYTES, true);
    }
  }

  public ClientThreads threads() {
    return caller.threads();
  }

  /** Runs a call, and waits for its result. */
  public <T> T run(Call<T> call) {
    WriteOrder order = currentOrder();
    boolean ordered = !order.isEmpty() && call instanceof WriteCall;
    if (!ordered && open.get() == 0) {
      return runHere(call);
    }
    // No group is pipelined during a failover, which is when all of the application's threads wait.
    if (!ordered && !isPipelined(call.group()) && unsharedCalls.tryAcquire()) {
      try {
        return runHere(call);
      } finally {
        unsharedCalls.release();
      }
    }
    if (Thread.currentThread().isInterrupted()) {
      throw Failures.interrupted();
    }
    Reporter.Observation observation = caller.observe(call);
    CallTask<T> task = new CallTask<>(enter(), call, Task.Origin.BLOCKING);
    task.observation = observation;
    if (ordered) {
      order.add(task, call.keys());
    }
    task.scheduler.submit(task);
    return await(task);
  }

  private <T> T runHere(Call<T> call) {
    open.incrementAndGet();
    try {
      return caller.run(call, timeout);
    } finally {
      onCallEnded();
    }
  }

  private WriteOrder currentOrder() {
    if (Callbacks.isCurrentThread()) {
      return callbackOrder;
    }
    WeakReference<WriteOrder> known = orders.get();
    WriteOrder order = known == null ? null : known.get();
    if (order == null) {
      order = new WriteOrder();
      orders.set(new WeakReference<>(order));
    }
    return order;
  }

  private boolean isPipelined(CallGroup group) {
    Route route = group.pipelined() ? router.knownLeader() : null;
    return route != null && route.leader() && transport.supportsPipelining(route.url());
  }

  private static <T> T await(CallTask<T> task) {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return task.result.get();
        } catch (InterruptedException stop) {
          interrupted = true;
          interrupt(task);
        }
      }
    } catch (ExecutionException failed) {
      if (failed.getCause() instanceof QuorateException expected) {
        expected.fillInStackTrace();
        throw expected;
      }
      throw new IllegalStateException(failed);
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  /** Only the loop knows whether the request has been sent. */
  private static void interrupt(CallTask<?> task) {
    try {
      task.scheduler.loop.execute(task::interrupt);
    } catch (RejectedExecutionException closed) {
      // The loop has outlasted all of its tasks, so the result is complete.
    }
  }

  /** Starts a call. Invalid arguments fail the future, too. */
  public <T> CompletableFuture<T> submit(Supplier<Call<T>> factory) {
    return submit(factory, null);
  }

  /**
   * Starts a call. If that is rejected, any fallback runs as a job, in the same place in the order.
   */
  public <T> CompletableFuture<T> submit(
      Supplier<Call<T>> factory, @Nullable Callable<T> fallback) {
    Call<T> call;
    try {
      call = factory.get();
    } catch (RuntimeException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
    Reporter.Observation observation = caller.observe(call);
    return start(
        call.keys(),
        call.bytes(),
        (running, origin) -> {
          Task<T> task = new CallTask<>(running, call, origin);
          task.observation = observation;
          if (fallback != null) {
            int depth = JobTask.callerDepth();
            Callable<T> job = observation == null ? fallback : observation.continueIn(fallback);
            task.fallback = () -> new JobTask<>(task, job, depth);
          }
          return task;
        });
  }

  /**
   * Starts a call that renews a lock or a lease. It never blocks, and shares no budget, order or
   * connection with the application's calls.
   */
  public <T> CompletableFuture<T> submitRenewal(Call<T> call) {
    Reporter.Observation observation = caller.observeInBackground(CallReport.Kind.RENEWAL);
    if (scheduler == null && threadedRenewals.tryAcquire()) {
      return CompletableFuture.supplyAsync(
              () -> caller.run(call, timeout, observation), threads().callbacks()::executeFirst)
          .whenComplete((result, failure) -> threadedRenewals.release());
    }
    return CompletableFuture.supplyAsync(this::enter, renewalStarter)
        .thenCompose(
            running -> {
              Task<T> task =
                  new CallTask<>(running, call, call.group().forRenewals(), Task.Origin.NESTED);
              task.observation = observation;
              running.submit(task);
              return task.result;
            });
  }

  /**
   * Starts a blocking method on another thread.
   *
   * @param keys those that the job writes; null if it may write any
   */
  public <T> CompletableFuture<T> submitJob(@Nullable List<String> keys, Callable<T> job) {
    return startJob(keys, caller.withContext(job), /* hasFunction= */ false);
  }

  /**
   * As {@link #submitJob}, for a method that keeps this many bytes to write them to any keys.
   *
   * @param servedNanos when the cluster last served a request of the job; read after its end
   */
  public <T> CompletableFuture<T> submitWrites(
      long bytes, LongSupplier servedNanos, Callable<T> job) {
    Callable<T> inContext = caller.withContext(job);
    return start(
        /* keys= */ null,
        bytes,
        (running, origin) -> {
          JobTask<T> task = new JobTask<>(running, inContext, /* hasFunction= */ false, origin);
          task.servedNanos = servedNanos;
          return task;
        });
  }

  /** As {@link #submitJob}, for a method that runs a function of the application. */
  public <T> CompletableFuture<T> submitFunction(@Nullable List<String> keys, Callable<T> job) {
    return startJob(keys, caller.withContext(job), /* hasFunction= */ true);
  }

  private <T> CompletableFuture<T> startJob(
      @Nullable List<String> keys, Callable<T> job, boolean hasFunction) {
    return start(keys, 0, (running, origin) -> new JobTask<>(running, job, hasFunction, origin));
  }

  private <T> CompletableFuture<T> start(
      @Nullable List<String> keys,
      long bytes,
      BiFunction<Scheduler, Task.Origin, Task<T>> factory) {
    boolean writes = keys == null || !keys.isEmpty();
    int depth = JobTask.callerDepth();
    if (depth > JobTask.MAX_DEPTH) {
      return CompletableFuture.failedFuture(
          new IllegalStateException(
              "asynchronous updates and transactions are nested more than "
                  + JobTask.MAX_DEPTH
                  + " levels deep; use the blocking calls inside their functions"));
    }
    Semaphore budget = depth > 0 ? nestedBudgets[depth - 1] : writes ? writeBudget : readBudget;
    int cost = CALL_BYTES + (int) Math.min(bytes, BUDGET_BYTES - CALL_BYTES);
    try {
      // Every holder of the budget ends by its timeout, so this wait needs none.
      if (budget.hasQueuedThreads() || !budget.tryAcquire(cost)) {
        budget.acquire(cost);
      }
      Task<T> task = factory.apply(enter(), depth > 0 ? Task.Origin.NESTED : Task.Origin.ASYNC);
      task.release = () -> budget.release(cost);
      if (writes) {
        currentOrder().add(task, keys);
      }
      task.scheduler.submit(task);
      return task.result;
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      return CompletableFuture.failedFuture(Failures.interrupted());
    } catch (UnavailableException notStarted) {
      budget.release(cost);
      return CompletableFuture.failedFuture(notStarted);
    }
  }

  /** Counts a new task as open, and returns the scheduler to submit it to. */
  private Scheduler enter() {
    // Reloads an old token here, because the loop must not read files.
    transport.credentials().token();
    open.incrementAndGet();
    try {
      caller.checkOpen();
      Scheduler running = scheduler;
      return running != null ? running : startLoop();
    } catch (UnavailableException refused) {
      onCallEnded();
      throw refused;
    }
  }

  private synchronized Scheduler startLoop() {
    try {
      if (!threads().reserve()) {
        throw Failures.noThread();
      }
      if (scheduler == null) {
        scheduler =
            new Scheduler(
                transport, router, caller, calls, timeout, this::isPipelined, this::onCallEnded);
      }
      return scheduler;
    } catch (LinkageError | OutOfMemoryError | IllegalStateException failed) {
      throw new UnavailableException("cannot start the event loop: " + failed);
    }
  }

  private void onCallEnded() {
    if (open.decrementAndGet() == 0 && caller.isClosed()) {
      stopLoopIfIdle();
    }
  }

  private synchronized void stopLoopIfIdle() {
    Scheduler running = scheduler;
    if (running != null && open.get() == 0) {
      scheduler = null;
      running.loop.execute(running.pipelines::close);
    }
  }

  /** Lets the attempts in flight end, and starts no others. */
  public void close() {
    caller.close();
    stopLoopIfIdle();
  }

  /** Waits until no call is open, even on an interrupted thread. */
  void awaitIdle(long deadlineNanos) {
    boolean interrupted = false;
    while (open.get() > 0 && deadlineNanos - System.nanoTime() > 0) {
      LockSupport.parkNanos(IDLE_POLL_NANOS);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** Fails the requests that are in flight on the loop. */
  synchronized void abort() {
    Scheduler running = scheduler;
    if (running != null) {
      running.loop.execute(running.pipelines::closeConnections);
    }
  }
}
