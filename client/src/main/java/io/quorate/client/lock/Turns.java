package io.quorate.client.lock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of one key take turns, because each needs the revision of the one before. A turn
 * is a future, so that a renewal can wait without a thread. Thread-safe.
 */
public final class Turns {
  /** Guarded by this, like all fields. Invariant: empty if {@link #current} is null. */
  private final Deque<CompletableFuture<Void>> waiting = new ArrayDeque<>(1);

  private @Nullable CompletableFuture<Void> current;
  private long servedNanos = System.nanoTime();

  /** The future completes when the turn begins. The caller must pass it to {@link #leave}. */
  public synchronized CompletableFuture<Void> joinLast() {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    if (!beginIfIdle(turn)) {
      waiting.addLast(turn);
    }
    return turn;
  }

  /** As {@link #joinLast}, but ahead of all that wait. */
  public synchronized CompletableFuture<Void> joinFirst() {
    CompletableFuture<Void> turn = new CompletableFuture<>();
    if (!beginIfIdle(turn)) {
      waiting.addFirst(turn);
    }
    return turn;
  }

  private boolean beginIfIdle(CompletableFuture<Void> turn) {
    if (current != null) {
      return false;
    }
    current = turn;
    turn.complete(null);
    return true;
  }

  /** Ends a turn, or the wait for it. */
  public void leave(CompletableFuture<Void> turn) {
    CompletableFuture<Void> next;
    synchronized (this) {
      if (!turn.equals(current)) {
        waiting.remove(turn);
        return;
      }
      next = waiting.poll();
      current = next;
    }
    if (next != null) {
      next.complete(null);
    }
  }

  public synchronized boolean isIdle() {
    return current == null;
  }

  /** Records that the cluster has served a writer. */
  public synchronized void onServed() {
    servedNanos = System.nanoTime();
  }

  /** For how long a writer that joined at this time has seen no other one served. */
  public synchronized long stalledNanos(long joinedNanos) {
    long now = System.nanoTime();
    return Math.min(now - joinedNanos, now - servedNanos);
  }
}
