package io.quorate.client;

import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A thread that runs the application's task under a lock. Once told to stop, the task keeps its
 * lock until it has ended, or the timeout has passed. Thread-safe.
 */
final class TaskThread {
  private static final long EXIT_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final Thread thread;
  private final ClientThreads threads;
  private final Duration timeout;

  /** Opens when the thread has released its last lock. */
  private final CountDownLatch ended = new CountDownLatch(1);

  /** Until when the task may run once it is stopped. Written before {@link #stopped}. */
  private volatile long graceEndNanos;

  /** Written under this. */
  private volatile boolean stopped;

  /** The lock while the task runs. Guarded by this, like the next field. */
  private @Nullable FencedLock term;

  /** Whether the thread's interrupt comes from this class, and not from the application. */
  private boolean ownsInterrupt;

  TaskThread(Thread thread, ClientThreads threads, Duration timeout) {
    this.thread = thread;
    this.threads = threads;
    this.timeout = timeout;
  }

  boolean isCurrent() {
    return Thread.currentThread().equals(thread);
  }

  boolean isStopped() {
    return stopped;
  }

  synchronized boolean holdsLock() {
    return term != null && term.isHeld();
  }

  /**
   * Returns false if the task must not start. From now on, the lock's end interrupts the thread.
   */
  synchronized boolean beginTerm(FencedLock lock) {
    if (!stopped) {
      term = lock;
      lock.releaser().whenEnded(() -> interruptDuring(lock));
    }
    return !stopped;
  }

  /** The thread calls this when its task has returned. */
  synchronized void endTerm() {
    term = null;
    if (ownsInterrupt) {
      ownsInterrupt = false;
      Thread.interrupted();
    }
  }

  /** The thread calls this after its last release, and is never interrupted again. */
  synchronized void end() {
    endTerm();
    stopped = true;
    ended.countDown();
  }

  private synchronized void interruptDuring(FencedLock lock) {
    if (lock.equals(term)) {
      interrupt();
    }
  }

  /** A nested task may have consumed the interrupt that was also meant for this one. */
  synchronized void repeatInterrupt() {
    if (term != null && (stopped || !term.isHeld())) {
      interrupt();
    }
  }

  private void interrupt() {
    ownsInterrupt |= !thread.isInterrupted();
    thread.interrupt();
  }

  synchronized void stop() {
    if (!stopped) {
      graceEndNanos = System.nanoTime() + timeout.toNanos();
      stopped = true;
      interrupt();
      threads.schedule(
          () -> threads.callbacks().executeFirst(this::abandonLock), timeout.toNanos());
    }
  }

  /** Waits after {@link #stop}, even on an interrupted thread. */
  void awaitEnd() {
    awaitEndUntil(graceEndNanos);
    abandonLock();
  }

  /** Waits for half a timeout more, because a loop may end only once its lock is abandoned. */
  void awaitOverdueEnd() {
    awaitEndUntil(graceEndNanos + timeout.toNanos() / 2);
  }

  private void awaitEndUntil(long deadlineNanos) {
    boolean interrupted = false;
    while (ended.getCount() > 0 && deadlineNanos - System.nanoTime() > 0) {
      try {
        long waitNanos = Math.min(deadlineNanos - System.nanoTime(), EXIT_POLL_NANOS);
        if (!ended.await(waitNanos, TimeUnit.NANOSECONDS) && ExitHook.isExiting(thread)) {
          releaseAfterExit();
        }
      } catch (InterruptedException kept) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** A task that has called {@link System#exit} never goes on, and so cannot release its lock. */
  private void releaseAfterExit() {
    FencedLock last = currentLock();
    if (last != null) {
      last.release();
    }
    ended.countDown();
  }

  private synchronized @Nullable FencedLock currentLock() {
    return term;
  }

  /** A task that has swallowed its interrupt would otherwise hold its lock forever. */
  private void abandonLock() {
    FencedLock last = currentLock();
    if (last != null) {
      last.releaser().abandon("its task has not ended within the timeout");
    }
  }
}
