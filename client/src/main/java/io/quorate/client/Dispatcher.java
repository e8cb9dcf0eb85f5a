package io.quorate.client;

import io.quorate.client.cluster.Router;
import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.Threads;
import io.quorate.client.http.Transport;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides where a call runs, and slows down callers that outrun the cluster. Thread-safe.
 *
 * <p>Concurrent calls share the event loop's connections. A blocking call that would share nothing
 * runs on its own thread instead. That saves two thread handoffs, and a short program never pays
 * for starting Netty.
 */
final class Dispatcher {
  private static final int BUDGET_BYTES = 32 << 20;

  /** What an open call costs besides its body. */
  private static final int CALL_BYTES = 2 << 10;

  private final Transport transport;
  private final Router router;
  private final Caller caller;
  private final Calls calls;
  private final Duration timeout;
  private final ThreadLocal<WriteOrder> orders = ThreadLocal.withInitial(WriteOrder::new);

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
  private final Executor renewalStarter =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(),
          task -> Threads.daemon("renewal-starter", task));

  /** The open calls. The loop ends once the client is closed and this is 0. */
  private final AtomicInteger open = new AtomicInteger();

  /** Null until a call needs the loop, and again after its end. Written under this. */
  private volatile @Nullable Scheduler scheduler;

  Dispatcher(Transport transport, Router router, Caller caller, Calls calls, Duration timeout) {
    this.transport = transport;
    this.router = router;
    this.caller = caller;
    this.calls = calls;
    this.timeout = timeout;
    for (int i = 0; i < nestedBudgets.length; i++) {
      nestedBudgets[i] = new Semaphore(BUDGET_BYTES, true);
    }
  }

  /** Runs a call, and waits for its result. */
  <T> T run(Call<T> call) {
    WriteOrder order = currentOrder();
    boolean ordered = !order.isEmpty() && call instanceof WriteCall;
    if (!ordered && (open.get() == 0 || !isPipelined(call.lane()))) {
      open.incrementAndGet();
      try {
        return caller.run(call, timeout);
      } finally {
        onCallEnded();
      }
    }
    if (Thread.currentThread().isInterrupted()) {
      throw UnavailableException.interrupted();
    }
    CallTask<T> task = new CallTask<>(enter(), call, Task.Origin.BLOCKING);
    if (ordered) {
      order.add(task, call.keys());
    }
    task.scheduler.submit(task);
    return await(task);
  }

  private WriteOrder currentOrder() {
    return Callbacks.isCurrentThread() ? callbackOrder : orders.get();
  }

  private boolean isPipelined(Lane lane) {
    Route route = lane.pipelined() ? router.knownLeader() : null;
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
          // Only the loop knows whether the request has been sent.
          task.scheduler.loop.execute(task::interrupt);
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

  /** Starts a call. Invalid arguments fail the future, too. */
  <T> CompletableFuture<T> submit(Supplier<Call<T>> factory) {
    return submit(factory, null);
  }

  /**
   * Starts a call. If that is rejected, any fallback runs as a job, in the same place in the order.
   */
  <T> CompletableFuture<T> submit(Supplier<Call<T>> factory, @Nullable Callable<T> fallback) {
    Call<T> call;
    try {
      call = factory.get();
    } catch (RuntimeException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
    return start(
        call.keys(),
        call.bytes(),
        (running, origin) -> {
          Task<T> task = new CallTask<>(running, call, origin);
          if (fallback != null) {
            int depth = JobTask.callerDepth();
            task.fallback = () -> new JobTask<>(task, fallback, depth);
          }
          return task;
        });
  }

  /**
   * Starts a call for a {@link Renewer}. It never blocks, and shares no budget, order or connection
   * with the application's calls.
   */
  <T> CompletableFuture<T> submitRenewal(Call<T> call) {
    if (scheduler == null && threadedRenewals.tryAcquire()) {
      return CompletableFuture.supplyAsync(
              () -> caller.run(call, timeout), Callbacks.SHARED::executeFirst)
          .whenComplete((result, failure) -> threadedRenewals.release());
    }
    return CompletableFuture.supplyAsync(this::enter, renewalStarter)
        .thenCompose(
            running -> {
              Task<T> task =
                  new CallTask<>(running, call, call.lane().forRenewals(), Task.Origin.NESTED);
              running.submit(task);
              return task.result;
            });
  }

  /**
   * Starts a blocking method on another thread.
   *
   * @param keys those that the job writes; null if it may write any
   */
  <T> CompletableFuture<T> submitJob(@Nullable List<String> keys, Callable<T> job) {
    return start(keys, 0, (running, origin) -> new JobTask<>(running, job, origin));
  }

  private <T> CompletableFuture<T> start(
      @Nullable List<String> keys, int bytes, BiFunction<Scheduler, Task.Origin, Task<T>> factory) {
    boolean writes = keys == null || !keys.isEmpty();
    int depth = JobTask.callerDepth();
    Semaphore budget = depth > 0 ? nestedBudgets[depth - 1] : writes ? writeBudget : readBudget;
    int cost = CALL_BYTES + Math.min(bytes, BUDGET_BYTES - CALL_BYTES);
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
      return CompletableFuture.failedFuture(UnavailableException.interrupted());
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
      if (scheduler == null) {
        scheduler =
            new Scheduler(
                transport, router, caller, calls, timeout, this::isPipelined, this::onCallEnded);
      }
      return scheduler;
    } catch (LinkageError | IllegalStateException failed) {
      throw new UnavailableException(
          "cannot start the event loop, which needs Netty 4.1 or 4.2: " + failed);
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
  void close() {
    caller.close();
    stopLoopIfIdle();
  }
}
