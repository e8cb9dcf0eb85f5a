package io.quorate.http.watch;

import io.quorate.http.exchange.ConnectionActivity;
import io.quorate.memory.MemoryAccount;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of open watches, and the memory for their lists of keys. A half-closed client
 * may still be reading or may be gone, and the node finds out only when a write fails. Such a
 * client keeps its permit until another client needs one, so any number of clients can reconnect at
 * the same time. Thread-safe.
 */
public final class WatchLimiter {

  /**
   * How long a client waits for a permit, because this node may not have seen the end of the
   * client's previous connection yet.
   */
  private static final long WAIT_MILLIS = 1000;

  /** An acquired permit. */
  public final class Permit {

    private boolean released;
    private long reservedBytes;
    private @Nullable ConnectionActivity connection;

    /** Ends the watch that holds this permit. A no-op until the permit is evictable. */
    private Runnable onEvict = () -> {};

    /** Reserves memory until the release; false if it does not fit. */
    boolean reserve(long bytes, ConnectionActivity retainedBy) {
      synchronized (WatchLimiter.this) {
        if (!keys.reserve(bytes)) {
          return false;
        }
        reservedBytes += bytes;
        connection = retainedBy;
        retainedBy.addRetained(bytes);
        return true;
      }
    }

    /** Releases the permit. Idempotent. */
    public void release() {
      synchronized (WatchLimiter.this) {
        keys.release(reservedBytes);
        if (connection != null) {
          connection.addRetained(-reservedBytes);
        }
        reservedBytes = 0;
        if (released) {
          return;
        }
        released = true;
        evictable.remove(this);
        inUse--;
      }
      assignPermits();
    }

    /** Lets another client evict this watch, in which case {@code endWatch} is run. */
    public void markEvictable(Runnable endWatch) {
      synchronized (WatchLimiter.this) {
        if (released) {
          return;
        }
        onEvict = endWatch;
        evictable.add(this);
      }
      assignPermits();
    }
  }

  /** A client waiting for a permit. */
  private static final class Waiter {
    final CompletableFuture<Optional<Permit>> permit = new CompletableFuture<>();
  }

  private final int maxWatches;
  private final MemoryAccount keys;

  /**
   * Invariant: at most {@link #maxWatches}. This field and the next two are guarded by this object.
   */
  private int inUse;

  private final Set<Permit> evictable = new LinkedHashSet<>();
  private final Set<Waiter> waiters = new LinkedHashSet<>();

  public WatchLimiter(int maxWatches, MemoryAccount keys) {
    this.keys = keys;
    this.maxWatches = maxWatches;
  }

  /** Acquires a permit. Empty if none becomes available within a second. */
  public CompletionStage<Optional<Permit>> acquire() {
    if (maxWatches == 0) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    Waiter waiter = new Waiter();
    synchronized (this) {
      waiters.add(waiter);
    }
    assignPermits();
    if (!waiter.permit.isDone()) {
      waiter
          .permit
          .completeOnTimeout(Optional.empty(), WAIT_MILLIS, TimeUnit.MILLISECONDS)
          .thenRun(() -> removeWaiter(waiter));
    }
    return waiter.permit;
  }

  private synchronized void removeWaiter(Waiter waiter) {
    waiters.remove(waiter);
  }

  /** Assigns free or evictable permits to waiting clients, until either runs out. */
  private void assignPermits() {
    while (true) {
      Waiter waiter;
      Runnable onEvict = () -> {};
      synchronized (this) {
        if (waiters.isEmpty() || (inUse == maxWatches && evictable.isEmpty())) {
          return;
        }
        waiter = waiters.iterator().next();
        waiters.remove(waiter);
        if (inUse < maxWatches) {
          inUse++;
        } else {
          Permit oldest = evictable.iterator().next();
          evictable.remove(oldest);
          oldest.released = true;
          onEvict = oldest.onEvict;
        }
      }
      onEvict.run();
      Permit permit = new Permit();
      if (!waiter.permit.complete(Optional.of(permit))) {
        permit.release();
      }
    }
  }
}
