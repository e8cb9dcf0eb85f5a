package io.quorate.client.lock;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets the writers of one key take turns, because each needs the revision of the one before.
 * Thread-safe.
 */
public final class Turns {
  /** The place of one writer. */
  public static final class Turn {
    public final CompletableFuture<Void> begun = new CompletableFuture<>();
    private volatile boolean dismissed;

    /** Whether the wait has ended without a turn. */
    public boolean isDismissed() {
      return dismissed;
    }
  }

  /** Guarded by this, like all fields. Invariant: empty if {@link #current} is null. */
  private final Deque<Turn> waiting = new ArrayDeque<>(1);

  private @Nullable Turn current;
  private long servedNanos = System.nanoTime();

  /** The caller must pass the turn to {@link #leave}. */
  public synchronized Turn join() {
    Turn turn = new Turn();
    if (!beginIfIdle(turn)) {
      waiting.addLast(turn);
    }
    return turn;
  }

  private boolean beginIfIdle(Turn turn) {
    if (current != null) {
      return false;
    }
    current = turn;
    turn.begun.complete(null);
    return true;
  }

  /** Ends a turn, or the wait for it. */
  public void leave(Turn turn) {
    Turn next;
    synchronized (this) {
      if (!turn.equals(current)) {
        waiting.remove(turn);
        return;
      }
      next = waiting.poll();
      current = next;
    }
    if (next != null) {
      next.begun.complete(null);
    }
  }

  /** Ends the waits of all that have no turn yet. */
  public void dismissWaiting() {
    List<Turn> dismissed;
    synchronized (this) {
      dismissed = List.copyOf(waiting);
      waiting.clear();
    }
    for (Turn turn : dismissed) {
      turn.dismissed = true;
      turn.begun.complete(null);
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
