package io.quorate.client.call;

import io.quorate.client.GroupsFailedException;
import io.quorate.client.QuorateException;
import io.quorate.client.RejectedException;
import io.quorate.client.UnavailableException;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.Pipelines;
import io.quorate.client.http.Transport;
import io.quorate.client.thread.Callbacks;
import io.quorate.client.thread.ClientThreads;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Starts tasks on the event loop when their turn comes, and delivers their results. A task first
 * waits for its {@link WriteOrder}, and then for capacity in its {@link CallGroup}.
 *
 * <p>A waiting task needs no timer: it waits only for tasks that either time out before it, or
 * succeed and so defer its timeout. The application's functions are the exception, see {@link
 * #expireWaitersOf}.
 *
 * <p>An {@link Error} can strike between any two statements, so the scheduler does not try to go on
 * from there. It fails all {@link OpenTasks}, and starts again with empty queues.
 */
final class Scheduler {
  private static final int DRAIN_LIMIT = 256;
  private static final long AUDIT_SECONDS = 1;

  /** The asynchronous tasks of one group. */
  private static final class GroupState {
    final Deque<Task<?>> waiting = new ArrayDeque<>();
    int running;

    /** When the cluster last served one of the tasks. */
    long progressNanos = System.nanoTime();
  }

  final Caller caller;
  final Duration timeout;
  final Pipelines pipelines;
  final ScheduledExecutorService loop;
  final RouteSearches routes;
  final Callbacks callbacks;

  /** The capacity of the groups bounds the number of its threads. */
  final Executor jobThreads;

  final OpenTasks open = new OpenTasks();

  private final Runnable drainTask = guarded(this::drain);
  private final Runnable deliverTask = guarded(this::deliver);
  private final Runnable recoverTask = guarded(this::recover);
  private final WriteGatherer gatherer;
  private final Predicate<CallGroup> isPipelined;
  private final Runnable onTaskEnded;

  /**
   * This field and the next are shared with the submitting threads. The rest belongs to the loop.
   */
  private final Queue<Task<?>> submitted = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean drainScheduled = new AtomicBoolean();
  private final Map<CallGroup, GroupState> groups = new HashMap<>();

  /** Tasks whose turn has come. A task can end as it starts, so recursion would be unbounded. */
  private Queue<Task<?>> ready = new ArrayDeque<>();

  private boolean starting;

  /** Why the queues cannot be trusted; null while they can. */
  private @Nullable Throwable fault;

  /** The results of this iteration, which wake the callback thread only once. */
  private final List<Runnable> completions = new ArrayList<>();

  private final List<Runnable> awaitedCompletions = new ArrayList<>();

  Scheduler(
      Transport transport,
      Router router,
      Caller caller,
      Calls calls,
      Duration timeout,
      Predicate<CallGroup> isPipelined,
      Runnable onTaskEnded) {
    this.caller = caller;
    this.timeout = timeout;
    this.isPipelined = isPipelined;
    this.onTaskEnded = onTaskEnded;
    this.pipelines = new Pipelines(transport);
    this.loop = pipelines.loop();
    ClientThreads threads = caller.threads();
    loop.execute(() -> threads.adopt(Thread.currentThread()));
    this.callbacks = threads.callbacks();
    this.jobThreads = threads.newPool("call");
    this.routes = new RouteSearches(router, loop, threads);
    this.gatherer = new WriteGatherer(this, calls);
    loop.scheduleWithFixedDelay(
        guarded(this::audit), AUDIT_SECONDS, AUDIT_SECONDS, TimeUnit.SECONDS);
  }

  /** Any thread may call this. */
  void submit(Task<?> task) {
    task.startNanos = System.nanoTime();
    submitted.add(task);
    scheduleDrain();
  }

  private void scheduleDrain() {
    if (!drainScheduled.get() && drainScheduled.compareAndSet(false, true)) {
      loop.execute(drainTask);
    }
  }

  private void drain() {
    if (fault != null) {
      return;
    }
    // The limit keeps a fast producer from starving the connections.
    for (int i = 0; i < DRAIN_LIMIT && !submitted.isEmpty(); i++) {
      Task<?> task = submitted.remove();
      open.add(task);
      if (task.order == null || task.order.enter()) {
        admit(task);
        startReady();
      }
    }
    drainScheduled.set(false);
    if (!submitted.isEmpty()) {
      scheduleDrain();
    }
  }

  private void admit(Task<?> task) {
    if (task.carrier != null) {
      return; // it has left in the same list as its predecessor
    }
    if (!task.isLimited()) {
      ready.add(task);
      return;
    }
    GroupState group = stateOf(task.group);
    group.waiting.add(task);
    fill(group);
  }

  /** Lets a task run ahead of its turn, if its group has capacity. */
  boolean tryEnterGroup(Task<?> task) {
    if (!task.isLimited()) {
      return true;
    }
    GroupState group = stateOf(task.group);
    boolean enters = group.running < Pipelines.PIPELINED_CAPACITY;
    group.running += enters ? 1 : 0;
    return enters;
  }

  /** Undoes {@link #tryEnterGroup}. */
  void leaveGroup(Task<?> task) {
    leaveGroup(task, false, 0);
    startReady();
  }

  boolean takesLists(CallGroup group) {
    return isPipelined.test(group);
  }

  private GroupState stateOf(CallGroup group) {
    return groups.computeIfAbsent(group, first -> new GroupState());
  }

  private void fill(GroupState group) {
    while (!group.waiting.isEmpty() && hasCapacity(group.waiting.element().group, group.running)) {
      Task<?> task = group.waiting.remove();
      task.deferTimeout(group.progressNanos);
      group.running++;
      ready.add(task);
    }
  }

  private boolean hasCapacity(CallGroup group, int running) {
    return running < Pipelines.EXCLUSIVE_CAPACITY
        || (running < Pipelines.PIPELINED_CAPACITY && isPipelined.test(group));
  }

  private void startReady() {
    if (starting) {
      return;
    }
    starting = true;
    try {
      while (fault == null && !ready.isEmpty()) {
        Task<?> task = ready.remove();
        if (task.expired) {
          finish(task, null, Failures.waitedForFunction());
        } else if (!gatherer.offer(task)) {
          task.start();
        }
      }
    } finally {
      starting = false;
    }
  }

  /**
   * Fails the tasks that have waited a whole timeout for a running job. All callbacks share one
   * order and one group, so the job's function may in turn be waiting for one of these tasks.
   */
  void expireWaitersOf(JobTask<?> job) {
    long longAgo = System.nanoTime() - timeout.toNanos();
    List<Task<?>> waiters = new ArrayList<>();
    if (job.order != null) {
      waiters.addAll(job.order.allSuccessors());
    }
    GroupState group = stateOf(job.group);
    if (group.progressNanos - longAgo <= 0) {
      waiters.addAll(group.waiting);
    }
    for (Task<?> waiter : waiters) {
      if (!waiter.expired && waiter.startNanos - longAgo <= 0) {
        waiter.expire(Failures.waitedForFunction());
      }
    }
  }

  /** The tasks that wait for this one count their timeouts from then, even if it fails. */
  void onServed(JobTask<?> task, long servedNanos) {
    task.deferTimeout(servedNanos);
    GroupState group = stateOf(task.group);
    if (servedNanos - group.progressNanos > 0) {
      group.progressNanos = servedNanos;
    }
  }

  /** Ends a task with a value or a failure, and starts those that have waited for it. */
  <T> void finish(Task<T> task, @Nullable T value, @Nullable Throwable failure) {
    if (task.origin == Task.Origin.LIST) {
      open.remove(task);
      task.complete(value, failure);
      return;
    }
    task.report(failure);
    if (task.fallback != null && failure instanceof RejectedException) {
      leaveGroup(task, true, System.nanoTime());
      Task<T> replacement = task.fallback.get();
      open.remove(task);
      open.add(replacement);
      admit(replacement);
      startReady();
      return;
    }
    // Failed groups may stand for an outage, in which no waiting task gets a new timeout.
    boolean served =
        !(failure instanceof UnavailableException
            || failure instanceof UnknownOutcomeException
            || failure instanceof GroupsFailedException);
    long progressNanos = served ? System.nanoTime() : task.startNanos;
    if (task.order != null) {
      task.order.leave(progressNanos, this::admit);
    }
    leaveGroup(task, served, progressNanos);
    if (task.origin == Task.Origin.BLOCKING) {
      // While a drain is scheduled, the caller's next call need not wake the loop.
      scheduleDrain();
    }
    countAsEnded(task);
    switch (task.origin) {
      case BLOCKING, LIST -> task.complete(value, failure);
      case NESTED -> callbacks.executeFirst(() -> task.complete(value, failure));
      case ASYNC -> {
        if (completions.isEmpty() && awaitedCompletions.isEmpty()) {
          loop.execute(deliverTask);
        }
        Runnable completion = () -> task.complete(value, failure);
        // Futures without a waiter go first, so a thread that joins many in turn wakes up only
        // once.
        if (task.result.getNumberOfDependents() == 0) {
          completions.add(completion);
        } else {
          awaitedCompletions.add(completion);
        }
      }
    }
    open.remove(task);
    startReady();
  }

  private void countAsEnded(Task<?> task) {
    if (task.counted) {
      task.counted = false;
      onTaskEnded.run();
    }
  }

  private void leaveGroup(Task<?> task, boolean served, long progressNanos) {
    if (task.isLimited()) {
      GroupState group = stateOf(task.group);
      group.running--;
      if (served) {
        group.progressNanos = progressNanos;
      }
      fill(group);
    }
  }

  private void deliver() {
    completions.addAll(awaitedCompletions);
    awaitedCompletions.clear();
    callbacks.takeAll(completions);
  }

  /** Wraps an action that changes the state of tasks. The result never throws. */
  Runnable guarded(Runnable action) {
    return () -> {
      try {
        action.run();
      } catch (RuntimeException | Error unexpected) {
        onFailure(unexpected);
      }
    };
  }

  /** Starts no further task, and recovers once the stack has unwound. Never throws. */
  void onFailure(Throwable cause) {
    if (fault == null) {
      fault = cause;
      try {
        loop.execute(recoverTask);
      } catch (RuntimeException | Error again) {
        // The next audit recovers.
      }
    }
  }

  /** Makes up for errors that Netty has caught, or that have kept an action from its thread. */
  private void audit() {
    if (fault == null && open.hasLostTask()) {
      fault = new IllegalStateException("a call has not ended by its deadline");
    }
    recover();
    drain();
    deliver();
    caller.threads().retryStarts();
  }

  /** If this fails as well, the next audit continues with the tasks that are left. */
  private void recover() {
    Throwable cause = fault;
    if (cause == null) {
      return;
    }
    groups.clear();
    ready = new ArrayDeque<>();
    gatherer.clear();
    for (Task<?> task = open.newest(); task != null; task = open.newest()) {
      abort(task, cause);
      open.remove(task);
    }
    pipelines.closeConnections();
    deliver();
    fault = null;
    drain();
    callbacks.execute(
        () ->
            System.getLogger("io.quorate.client")
                .log(
                    Level.ERROR, "the event loop has failed, and has ended its open calls", cause));
  }

  private void abort(Task<?> task, Throwable cause) {
    task.aborted = true;
    task.stop();
    if (task.origin == Task.Origin.LIST) {
      return; // its members are open, too
    }
    if (task.order != null) {
      task.order.abort();
    }
    // The error may have struck just after a confirmation, so every write is in doubt.
    String problem = "the client's event loop has failed: " + cause;
    QuorateException reason =
        task.writes() ? WriteCall.unknown(problem) : new UnavailableException(problem);
    reason.initCause(cause);
    countAsEnded(task);
    task.expire(reason);
  }
}
