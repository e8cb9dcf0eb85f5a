package io.quorate.client;

import io.quorate.client.call.Failures;
import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The locks that one client holds or waits for, its leases and its tasks. Thread-safe. */
final class Locks {

  static final Duration FOREVER = Duration.ofDays(Integer.MAX_VALUE);

  private static final int REGISTRATION_THREADS = 4;

  /** A waiting thread. Keeps the interrupt from {@link #close} apart from the application's. */
  private static final class Waiter {
    private enum State {
      WAITING,
      WOKEN,
      UNINTERRUPTIBLE
    }

    final CompletableFuture<@Nullable Void> ended = new CompletableFuture<>();
    private final Thread thread = Thread.currentThread();
    private State state;

    Waiter(State state) {
      this.state = state;
    }

    synchronized void wake() {
      if (state == State.WAITING && !thread.isInterrupted()) {
        state = State.WOKEN;
        thread.interrupt();
      }
    }

    synchronized void onWaitEnded() {
      if (state == State.WOKEN) {
        Thread.interrupted();
      }
      state = State.UNINTERRUPTIBLE;
    }
  }

  /** Creates lost registrations again. Its queue has at most one task for each. */
  final Executor registrations;

  private final ClientThreads threads;
  private final Duration timeout;
  private final Set<Releaser> held = ConcurrentHashMap.newKeySet();
  private final Set<TaskThread> tasks = ConcurrentHashMap.newKeySet();

  /** The threads whose tasks have closed the client. */
  private final Set<Thread> closingTasks = ConcurrentHashMap.newKeySet();

  /** Guarded by this, like the next field. */
  private final Set<Waiter> waiting = new HashSet<>();

  private boolean closed;

  Locks(ClientThreads threads, Duration timeout) {
    this.threads = threads;
    this.timeout = timeout;
    this.registrations = threads.newPool("registration", REGISTRATION_THREADS);
  }

  Optional<FencedLock> acquire(String name, LockWait wait) throws InterruptedException {
    Waiter waiter = enter(Waiter.State.WAITING);
    try {
      FencedLock lock = wait.acquire(waiter::onWaitEnded);
      if (lock != null) {
        releaseOnClose(lock.releaser());
      }
      checkOpen();
      return Optional.ofNullable(lock);
    } catch (UnavailableException failed) {
      if (Thread.interrupted()) {
        throw new InterruptedException("interrupted while waiting for the lock " + name);
      }
      checkOpen();
      throw failed;
    } finally {
      leave(waiter);
      waiter.ended.complete(null);
    }
  }

  /** Creates a lease. {@link #close} does not interrupt that, which could leave its key behind. */
  Lease open(Supplier<Lease> creation) {
    Waiter waiter = enter(Waiter.State.UNINTERRUPTIBLE);
    try {
      Lease lease = creation.get();
      releaseOnClose(lease.releaser());
      checkOpen();
      return lease;
    } finally {
      leave(waiter);
      waiter.ended.complete(null);
    }
  }

  private void releaseOnClose(Releaser releaser) {
    held.add(releaser);
    releaser.whenDone(() -> held.remove(releaser));
  }

  private synchronized Waiter enter(Waiter.State state) {
    checkOpen();
    reserveThreads();
    Waiter waiter = new Waiter(state);
    waiting.add(waiter);
    return waiter;
  }

  private void reserveThreads() {
    if (!threads.reserve()) {
      throw Failures.noThread();
    }
  }

  private synchronized void leave(Waiter waiter) {
    waiting.remove(waiter);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private synchronized void checkOpen() {
    if (closed) {
      throw Failures.closed();
    }
  }

  synchronized LeaderElection start(LeaderElection election) {
    checkOpen();
    reserveThreads();
    election.start();
    tasks.add(election.taskThread());
    election.done().whenComplete((result, failure) -> tasks.remove(election.taskThread()));
    return election;
  }

  /** Runs a task on the calling thread, and then releases its lock. */
  <T extends @Nullable Object, E extends Exception> T run(
      FencedLock lock, FencedLock.Task<T, E> task) throws E, InterruptedException {
    TaskThread thread = new TaskThread(Thread.currentThread(), threads, timeout);
    T result;
    try {
      synchronized (this) {
        checkOpen();
        tasks.add(thread);
        thread.beginTerm(lock);
      }
      result = task.run(lock);
      lock.checkNotLost();
    } catch (InterruptedException interrupted) {
      lock.checkNotLost();
      throw interrupted;
    } finally {
      thread.endTerm();
      lock.release();
      thread.end();
      tasks.remove(thread);
      afterTask();
    }
    lock.checkNotLost(); // only the release notices a loss since the last renewal
    return result;
  }

  private void afterTask() {
    if (isInTask()) {
      tasks.stream().filter(TaskThread::isCurrent).forEach(TaskThread::repeatInterrupt);
    } else if (closingTasks.remove(Thread.currentThread())) {
      close(); // the process may exit next, and would not wait for the background
    }
  }

  /** Begins to close, if the caller is a task. Another thread must then call {@link #close}. */
  boolean stopIfInTask() {
    if (!isInTask()) {
      return false;
    }
    closingTasks.add(Thread.currentThread());
    stop();
    return true;
  }

  /** Whether the calling thread runs a task, which {@link #close} would wait for. */
  private boolean isInTask() {
    return tasks.stream().anyMatch(TaskThread::isCurrent);
  }

  /** Refuses new locks and leases, and tells all tasks and waiters to stop. */
  private synchronized void stop() {
    tasks.forEach(TaskThread::stop);
    waiting.forEach(Waiter::wake);
    closed = true;
  }

  /** Ends the waits first, so that none gets a lock when the client can no longer release it. */
  void close() {
    List<Waiter> waiters;
    synchronized (this) {
      stop();
      waiters = List.copyOf(waiting);
    }
    for (Waiter waiter : waiters) {
      // A token source or a listener may close the client in the middle of a wait.
      if (!waiter.thread.equals(Thread.currentThread())) {
        waiter.ended.join();
      }
    }
    tasks.forEach(TaskThread::awaitEnd);
    releaseAll();
    tasks.forEach(TaskThread::awaitOverdueEnd);
  }

  /** A quorum that is out of reach costs one timeout, not one for each key. */
  private void releaseAll() {
    Set<String> failedQuorums = new HashSet<>();
    for (Releaser releaser : held) {
      String quorum = releaser.quorum().toString();
      if (failedQuorums.contains(quorum)) {
        releaser.abandon("the release of another key has failed");
      } else if (!releaser.isAbandoned() && !releaser.release()) {
        failedQuorums.add(quorum);
      }
    }
  }
}
