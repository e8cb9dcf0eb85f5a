package io.quorate.client;

import io.quorate.client.http.Threads;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;

/**
 * A lock that is held: a key with a time to live, which a background thread renews. Not reentrant,
 * and not fair. Thread-safe.
 *
 * <p>A holder can be paused for longer than its lock lasts. So make its effects conditional: write
 * to the cluster through {@link #write}, and pass {@link #token} to other systems.
 */
public final class FencedLock implements AutoCloseable {
  private static final int RENEWALS_PER_TTL = 3;
  private static final Duration RENEWAL_RETRY = Duration.ofMillis(100);

  private final LockCalls calls;
  private final LockClaim claim;
  private final long token;
  private final Validity lease;

  /** The latest known revision of the lock's key. Guarded by this. */
  private Revision revision;

  private volatile boolean closed;

  FencedLock(LockCalls calls, LockClaim claim, Revision acquired, Validity lease) {
    this.calls = calls;
    this.claim = claim;
    this.token = acquired.version();
    this.revision = acquired;
    this.lease = lease;
  }

  FencedLock start() {
    Thread renewer = Threads.daemon("lock", this::keepRenewing);
    renewer.start();
    lease.ended().thenRun(() -> LockSupport.unpark(renewer));
    lease.endWhenDue();
    return this;
  }

  /**
   * The fencing token: larger than that of every earlier holder, unless the cluster has lost
   * confirmed writes.
   */
  public long token() {
    return token;
  }

  /** Whether no other client can hold the lock now. Once false, this stays false. */
  public boolean isHeld() {
    return lease.isValid();
  }

  /** How long {@link #isHeld} stays true without another renewal; zero once it is false. */
  public Duration remaining() {
    return Duration.ofNanos(isHeld() ? Math.max(0, lease.remainingNanos()) : 0);
  }

  /** Completes when the lock is lost or released. */
  public CompletableFuture<Void> ended() {
    return lease.ended();
  }

  /** As {@link #write(List)}. */
  public WriteResult write(Operation... operations) {
    return write(List.of(operations));
  }

  /**
   * Applies the operations atomically, and only if the cluster still has this lock. Also renews it.
   *
   * @throws LockLostException if the lock is no longer held
   */
  public synchronized WriteResult write(List<Operation> operations) {
    while (isHeld()) {
      long sentNanos = System.nanoTime();
      List<Operation> batch = new ArrayList<>(List.of(claim.put().ifMatch(revision)));
      batch.addAll(operations);
      try {
        WriteResult result = calls.batch(batch, claim.quorum());
        revision =
            new Revision(
                result.revision().epoch(), result.revision().version() - operations.size());
        lease.extend(sentNanos);
        return result;
      } catch (ConditionFailedException failed) {
        if (failed.index() > 0) {
          throw new ConditionFailedException(
              String.valueOf(failed.getMessage()), failed.index() - 1);
        }
        if (!refreshRevision()) {
          lease.end();
        }
      }
    }
    throw new LockLostException("the lock " + claim.name() + " is no longer held");
  }

  /**
   * Catches up with a renewal whose outcome was unknown. Returns whether the key is still this
   * lock's.
   */
  private boolean refreshRevision() {
    Optional<KeyValue> own = calls.get(claim.name()).filter(claim::owns);
    own.ifPresent(entry -> revision = entry.revision());
    return own.isPresent();
  }

  private void keepRenewing() {
    long ttlNanos = claim.ttl().toNanos();
    while (isHeld()) {
      long untilDueNanos = lease.remainingNanos() - (ttlNanos - ttlNanos / RENEWALS_PER_TTL);
      if (untilDueNanos > 0) {
        LockSupport.parkNanos(untilDueNanos);
        continue;
      }
      try {
        write();
      } catch (QuorateException failed) {
        LockSupport.parkNanos(RENEWAL_RETRY.toNanos());
      }
    }
  }

  /** Releases the lock. If the cluster cannot be reached, the lock expires by itself. */
  @Override
  public void close() {
    boolean held = !closed && isHeld();
    closed = true;
    lease.end();
    if (held) {
      release();
    }
  }

  private synchronized void release() {
    try {
      do {
        try {
          calls.write(Operation.delete(claim.name()).ifMatch(revision), claim.quorum());
          return;
        } catch (ConditionFailedException outdated) {
          // The key has been renewed or taken over.
        }
      } while (refreshRevision());
    } catch (QuorateException unreachable) {
      // The time to live releases the lock.
    }
  }
}
