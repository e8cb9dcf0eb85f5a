package io.quorate.client;

import io.quorate.client.call.Caller;
import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.thread.ClientThreads;
import io.quorate.client.thread.Completion;
import io.quorate.client.thread.Warnings;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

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
  private final TaskThread taskThread;
  private final Caller caller;
  private final Warnings warnings;
  private final Completion done;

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
    this.caller = caller;
    ClientThreads threads = caller.threads();
    this.warnings = new Warnings(threads.callbacks(), "the candidate for " + name);
    this.done = new Completion(threads.callbacks());
    this.thread = threads.create("election", this::run);
    this.taskThread = new TaskThread(thread, threads, client.timeout());
  }

  TaskThread taskThread() {
    return taskThread;
  }

  void start() {
    try {
      thread.start();
    } catch (OutOfMemoryError noThread) {
      throw Failures.noThread();
    }
  }

  /** Whether this candidate leads now, as {@link FencedLock#isHeld}. */
  public boolean isLeader() {
    return taskThread.holdsLock();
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
      while (!taskThread.isStopped()) {
        if (!runTerm() && !taskThread.isStopped()) {
          Retries.sleep(PAUSE_AFTER_FAILURE_MILLIS);
        }
      }
      done.complete(null);
    } catch (RuntimeException | Error failure) {
      log("the election " + name + " has failed", failure);
      done.complete(failure);
    } finally {
      taskThread.end();
    }
  }

  /** Returns false after a failure that may pass. */
  private boolean runTerm() {
    try {
      FencedLock lock = client.tryLock(name, value, ttl, Locks.FOREVER, quorum).orElseThrow();
      try {
        warnings.onSuccess();
        return taskThread.beginTerm(lock) && lead(lock);
      } finally {
        lock.release(); // a loss only ends the term
      }
    } catch (InterruptedException stopped) {
      return false;
    } catch (UnavailableException | RejectedException failure) {
      if (failure instanceof RejectedException refusal && !caller.canPass(refusal)) {
        throw refusal;
      }
      if (!taskThread.isStopped()) {
        warnings.onFailure("cannot request its lock, and keeps trying", failure);
      }
      return false;
    }
  }

  private boolean lead(FencedLock lock) {
    try {
      task.lead(lock);
      return true;
    } catch (Throwable failure) {
      if (lock.isHeld() && !taskThread.isStopped()) {
        log("the leader of " + name + " resigns, because its task has failed", failure);
      }
      return !lock.isHeld();
    } finally {
      taskThread.endTerm();
      Thread.interrupted(); // any interrupt was meant for this term only
    }
  }

  private static void log(String message, Throwable cause) {
    System.getLogger("io.quorate.client").log(Level.WARNING, message, cause);
  }

  /**
   * Leaves the queue, or interrupts the task. The lock is released when the task returns, which
   * this method awaits for up to the client's timeout. After that, {@link FencedLock#isHeld} turns
   * false, and the lock is left to expire.
   */
  @Override
  public void close() {
    taskThread.stop();
    if (!taskThread.isCurrent()) {
      taskThread.awaitEnd();
    }
  }
}
