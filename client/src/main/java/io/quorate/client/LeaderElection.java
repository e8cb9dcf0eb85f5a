package io.quorate.client;

import io.quorate.client.call.Caller;
import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.Completion;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * One candidate in an election among applications. On a thread of its own, it waits for a lock,
 * runs its task, and joins the end of the queue again, until it is closed. It waits for an
 * unreachable cluster without a deadline. Thread-safe.
 *
 * <pre>{@code
 * LeaderElection election =
 *     client.campaign("scheduler", "10.0.0.7:8443", Duration.ofSeconds(10), lock -> {
 *       while (lock.isHeld()) {
 *         lock.write(nextJob());
 *       }
 *     });
 * }</pre>
 */
public final class LeaderElection implements AutoCloseable {

  /** What a leader does. */
  @FunctionalInterface
  public interface Task {
    /**
     * Runs for one term, and resigns by returning. The thread is interrupted if the lock is lost or
     * the election is closed. An exception ends the term, and is logged.
     */
    void lead(FencedLock lock) throws Exception;
  }

  private static final long PAUSE_AFTER_FAILURE_MILLIS = 1_000;

  private final QuorateClient client;
  private final String name;
  private final String value;
  private final Duration ttl;
  private final Quorum quorum;
  private final Task task;
  private final Thread thread;
  private final ClientThreads threads;
  private final boolean awaitsNewToken;
  private final Completion done;

  /** Opens when the thread has released its last lock. */
  private final CountDownLatch ended = new CountDownLatch(1);

  /** Until when the task may run once the election is stopped. Written before {@link #stopped}. */
  private volatile long graceEndNanos;

  /** The lock while the task runs. Guarded by this. */
  private @Nullable FencedLock term;

  /** Written under this. */
  private volatile boolean stopped;

  LeaderElection(
      QuorateClient client,
      Caller caller,
      String name,
      String value,
      Duration ttl,
      Quorum quorum,
      Task task) {
    LockClaim.checkTtl(ttl);
    this.client = client;
    this.name = name;
    this.value = value;
    this.ttl = ttl;
    this.quorum = quorum;
    this.task = Objects.requireNonNull(task, "task");
    this.threads = caller.threads();
    this.awaitsNewToken = caller.hasTokenSource();
    this.done = new Completion(threads.callbacks());
    this.thread = threads.create("election", this::run);
  }

  void start() {
    try {
      thread.start();
    } catch (OutOfMemoryError noThread) {
      throw Failures.noThread();
    }
  }

  /** Whether this candidate leads now, as {@link FencedLock#isHeld}. */
  public synchronized boolean isLeader() {
    return term != null && term.isHeld();
  }

  /**
   * Completes when the election is closed and its lock is released. Fails if the cluster refuses
   * the lock for good, such as with a {@link RejectedException}. After a 401, a client with a token
   * file or source waits for a new token instead.
   */
  public CompletableFuture<Void> done() {
    return done.newFuture();
  }

  private void run() {
    try {
      while (!stopped) {
        if (!runTerm() && !stopped) {
          Retries.sleep(PAUSE_AFTER_FAILURE_MILLIS);
        }
      }
      done.complete(null);
    } catch (RuntimeException | Error failure) {
      log("the election " + name + " has failed", failure);
      done.complete(failure);
    } finally {
      ended.countDown();
    }
  }

  /** Returns false after a failure that may pass. */
  private boolean runTerm() {
    try (FencedLock lock = client.tryLock(name, value, ttl, Locks.FOREVER, quorum).orElseThrow()) {
      return begin(lock) && lead(lock);
    } catch (UnavailableException | InterruptedException notElected) {
      return false;
    } catch (RejectedException refused) {
      if (refused.status() < 500 && !(refused.status() == 401 && awaitsNewToken)) {
        throw refused;
      }
      return false; // the store or a disk is full, or the token is about to be replaced
    }
  }

  private synchronized boolean begin(FencedLock lock) {
    if (!stopped) {
      term = lock;
      lock.releaser().whenEnded(() -> interruptDuring(lock));
    }
    return !stopped;
  }

  private synchronized void interruptDuring(FencedLock lock) {
    if (lock.equals(term)) {
      thread.interrupt();
    }
  }

  private boolean lead(FencedLock lock) {
    try {
      task.lead(lock);
      return true;
    } catch (Throwable failure) {
      if (lock.isHeld() && !stopped) {
        log("the leader of " + name + " resigns, because its task has failed", failure);
      }
      return !lock.isHeld();
    } finally {
      synchronized (this) {
        term = null;
        Thread.interrupted(); // an interrupt was meant for this term only
      }
    }
  }

  private static void log(String message, Throwable cause) {
    System.getLogger("io.quorate.client").log(Level.WARNING, message, cause);
  }

  synchronized void stop() {
    if (!stopped) {
      long graceNanos = client.timeout().toNanos();
      graceEndNanos = System.nanoTime() + graceNanos;
      stopped = true;
      thread.interrupt();
      threads.schedule(() -> threads.callbacks().executeFirst(this::resign), graceNanos);
    }
  }

  private void awaitEnd() {
    boolean interrupted = false;
    while (ended.getCount() > 0 && graceEndNanos - System.nanoTime() > 0) {
      try {
        ended.await(graceEndNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (InterruptedException kept) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A task that has swallowed its interrupt would otherwise lead forever. */
  private void resign() {
    FencedLock last;
    synchronized (this) {
      last = term;
    }
    if (last != null) {
      last.releaser().resign();
    }
  }

  /**
   * Leaves the queue, or interrupts the task. The lock is released when the task returns, which
   * this method awaits for up to the client's timeout. After that, {@link FencedLock#isHeld} turns
   * false, and the lock is left to expire.
   */
  @Override
  public void close() {
    stop();
    if (!Thread.currentThread().equals(thread)) {
      awaitEnd();
      resign();
    }
  }
}
