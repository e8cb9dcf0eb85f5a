package io.quorate.client;

import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.lock.Turns;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the updates and transactions of one client. Those that conflict on a key which they write
 * take turns, or else n calls would need about n² attempts. The turns are not needed for
 * correctness. Thread-safe.
 */
final class Conflicts {

  /** Reads, runs the application's function, and writes. */
  interface Attempt<T extends @Nullable Object> {
    T run() throws ConflictException;

    /** Whether the last run has written the key. */
    default boolean hasWritten(String key) {
      return true;
    }
  }

  private final Duration timeout;

  /** By key. Guarded by this. Invariant: none is idle. */
  private final Map<String, Turns> queues = new HashMap<>();

  /** The threads in a queue. Their nested calls take no turn, which could wait for their own. */
  private final Set<Thread> queued = ConcurrentHashMap.newKeySet();

  Conflicts(Duration timeout) {
    this.timeout = timeout;
  }

  /**
   * For an attempt whose key is known in advance. If the key has a queue, it joins that at once.
   */
  <T extends @Nullable Object> T run(String key, Attempt<T> attempt) {
    return isContended(key) ? runInTurn(key, attempt) : run(attempt);
  }

  <T extends @Nullable Object> T run(Attempt<T> attempt) {
    Retries retries = null;
    while (true) {
      try {
        return attempt.run();
      } catch (ConflictException conflict) {
        if (conflict.written) {
          return runInTurn(conflict.key, attempt);
        }
        if (retries == null) {
          retries = new Retries(timeout);
        }
        pause(retries, conflict);
        retries = retries.extendedBy(awaitWriters(conflict.key));
      }
    }
  }

  /**
   * For a key that the attempt only reads. Waits behind those that write it, but keeps no turn,
   * because readers cannot conflict with each other. Returns the time spent behind served calls.
   */
  private Duration awaitWriters(String key) {
    if (!isContended(key) || queued.contains(Thread.currentThread())) {
      return Duration.ZERO;
    }
    long joinedNanos = System.nanoTime();
    Turns turns;
    Turns.Turn turn;
    synchronized (this) {
      turns = queueOf(key);
      turn = turns.join();
    }
    try {
      await(turn, turns);
      long stalledNanos = turns.stalledNanos(joinedNanos);
      return Duration.ofNanos(System.nanoTime() - joinedNanos - stalledNanos);
    } finally {
      leave(key, turns, turn);
    }
  }

  private synchronized Turns queueOf(String key) {
    return queues.computeIfAbsent(key, uncontended -> new Turns());
  }

  private synchronized boolean isContended(String key) {
    return queues.containsKey(key);
  }

  private <T extends @Nullable Object> T runInTurn(String key, Attempt<T> attempt) {
    if (!queued.add(Thread.currentThread())) {
      return repeat(attempt);
    }
    Turns turns;
    Turns.Turn turn;
    synchronized (this) {
      turns = queueOf(key);
      turn = turns.join();
    }
    try {
      await(turn, turns);
      if (!turn.isDismissed()) {
        T result = repeat(attempt);
        turns.onServed();
        // A key that is created only once needs no further write, and the others will find the
        // same.
        if (!attempt.hasWritten(key)) {
          turns.dismissWaiting();
        }
        return result;
      }
    } catch (RuntimeException failure) {
      if (!(failure instanceof QuorateException) || failure instanceof RejectedException) {
        turns.onServed(); // the function has thrown, or a node has refused its write
      }
      throw failure;
    } finally {
      queued.remove(Thread.currentThread());
      leave(key, turns, turn);
    }
    return run(attempt);
  }

  /** Returns early if the queue stalls for the timeout, as in an outage or behind a deadlock. */
  private void await(Turns.Turn turn, Turns turns) {
    long joinedNanos = System.nanoTime();
    long remainingNanos = timeout.toNanos();
    while (!turn.begun.isDone() && remainingNanos > 0) {
      try {
        turn.begun.get(remainingNanos, TimeUnit.NANOSECONDS);
      } catch (TimeoutException | ExecutionException notYet) {
        remainingNanos = timeout.toNanos() - turns.stalledNanos(joinedNanos);
      } catch (InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        throw Failures.interrupted();
      }
    }
  }

  private <T extends @Nullable Object> T repeat(Attempt<T> attempt) {
    Retries retries = new Retries(timeout);
    while (true) {
      try {
        return attempt.run();
      } catch (ConflictException conflict) {
        pause(retries, conflict);
      }
    }
  }

  private static void pause(Retries retries, ConflictException conflict) {
    if (!retries.pause()) {
      throw Thread.currentThread().isInterrupted() ? Failures.interrupted() : conflict.failure;
    }
  }

  private synchronized void leave(String key, Turns turns, Turns.Turn turn) {
    turns.leave(turn);
    if (turns.isIdle()) {
      queues.remove(key, turns);
    }
  }
}
