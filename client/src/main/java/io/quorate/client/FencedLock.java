package io.quorate.client;

import io.quorate.client.call.ErrorCodes;
import io.quorate.client.call.Failures;
import io.quorate.client.call.Retries;
import io.quorate.client.lock.Renewer;
import io.quorate.client.lock.Turns;
import io.quorate.client.lock.Validity;
import io.quorate.client.thread.Warnings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A lock that is held: a key with a time to live, which the client renews in the background. Not
 * reentrant. Thread-safe.
 *
 * <p>A holder can be paused for longer than its lock lasts. So make its effects conditional: write
 * to the cluster through {@link #write}, and pass {@link #token} to other systems.
 */
public final class FencedLock implements AutoCloseable {

  /** The work that {@link QuorateClient#withLock} does under a lock. */
  @FunctionalInterface
  public interface Task<T extends @Nullable Object, E extends Exception> {
    /** Runs once. The thread is interrupted if the lock is lost or the client is closed. */
    T run(FencedLock lock) throws E, InterruptedException;
  }

  private final LockCalls calls;
  private final LockClaim claim;
  private final long token;
  private final Validity validity;
  private final Releaser releaser;
  private final Warnings warnings;

  /**
   * Orders the writes that fence by the revision. Otherwise a thread that writes in a loop would
   * outdate the revision of every other. Renewals and the release take no turn.
   */
  private final Turns renewingWrites = new Turns();

  /** Whether a late attempt to take the lock could create its key again after a loss. */
  private final boolean acquiredInDoubt;

  /** A recent revision of the lock's key. A write that finds it outdated reads the key. */
  private volatile Revision revision;

  /** Whether the release has found the key deleted or replaced. */
  private volatile boolean lostBeforeRelease;

  /** Whether an interrupted attempt of the release may itself have deleted the key. */
  private volatile boolean deleteInDoubt;

  private final AtomicBoolean closed = new AtomicBoolean();

  FencedLock(LockCalls calls, Revision acquired, Validity validity, boolean acquiredInDoubt) {
    this.acquiredInDoubt = acquiredInDoubt;
    this.calls = calls;
    this.claim = calls.claim();
    this.token = acquired.version();
    this.revision = acquired;
    this.validity = validity;
    this.warnings = new Warnings(calls.caller().threads().callbacks(), "the lock " + claim.name());
    this.releaser = new Releaser(validity, claim.quorum(), warnings, this::delete);
  }

  FencedLock start() {
    Renewer.start(calls.dispatcher().threads(), validity, claim.ttl(), warnings, this::renew);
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
    return validity.isValid();
  }

  /** How long {@link #isHeld} stays true without another renewal; zero once it is false. */
  public Duration remaining() {
    return Duration.ofNanos(isHeld() ? Math.max(0, validity.remainingNanos()) : 0);
  }

  /** Completes when the lock is lost or released. */
  public CompletableFuture<Void> ended() {
    return validity.ended();
  }

  /** As {@link #write(List)}. */
  public WriteResult write(Operation... operations) {
    return write(List.of(operations));
  }

  /**
   * Applies the operations atomically, and only if the cluster still has this lock. Writes of
   * different threads run concurrently, and delay no renewal.
   *
   * @throws LockLostException if the lock is no longer held
   */
  public WriteResult write(List<Operation> operations) {
    if (operations.stream().anyMatch(operation -> operation.item.isWrite())) {
      try {
        return whileHeld(() -> calls.batchFencedByValue(operations, acquiredInDoubt));
      } catch (RejectedException rejected) {
        if (!rejected.code().orElse("").equals(ErrorCodes.TOO_MANY_IDEMPOTENCY_KEYS)) {
          throw rejected;
        }
      }
    }
    return writeInTurn(operations);
  }

  /** Sends a batch whose first item is the fence, and again if only the revision was outdated. */
  private WriteResult whileHeld(Supplier<WriteResult> batch) {
    Retries retries = new Retries(calls.timeout());
    while (isHeld()) {
      try {
        return batch.get();
      } catch (ConditionFailedException failed) {
        if (failed.index() > 0) {
          throw new ConditionFailedException(
              String.valueOf(failed.getMessage()), failed.index() - 1, failed.code().orElse(null));
        }
        Revision own = calls.ownRevision();
        if (own == null) {
          break;
        }
        revision = own;
        if (!retries.pause()) {
          throw new UnavailableException(
              "other writes of the lock "
                  + claim.name()
                  + " have overtaken this one until its timeout");
        }
      }
    }
    validity.end();
    throw lost();
  }

  private WriteResult writeInTurn(List<Operation> operations) {
    long joinedNanos = System.nanoTime();
    Turns.Turn turn = renewingWrites.join();
    try {
      turn.begun.join();
      if (isHeld() && renewingWrites.stalledNanos(joinedNanos) > calls.timeout().toNanos()) {
        throw Failures.waitedTooLong();
      }
      WriteResult result = whileHeld(() -> writeAndRenew(operations));
      renewingWrites.onServed();
      return result;
    } catch (ConditionFailedException failed) {
      renewingWrites.onServed();
      throw failed;
    } finally {
      renewingWrites.leave(turn);
    }
  }

  /**
   * Fences by a renewal, which lets only one copy of the batch apply even without an idempotency
   * key. Any other renewal that overtakes the batch makes it fail, so this is the exception.
   */
  private WriteResult writeAndRenew(List<Operation> operations) {
    long sentNanos = System.nanoTime();
    WriteResult result = calls.batchFencedByRenewal(operations, revision);
    long laterWrites = operations.stream().filter(operation -> operation.item.isWrite()).count();
    revision = new Revision(result.revision().epoch(), result.revision().version() - laterWrites);
    validity.extend(sentNanos);
    return result;
  }

  /** Throws if the lock was lost, or was abandoned because its task has not ended in time. */
  void checkNotLost() {
    if (wasLost() || (!isHeld() && !releaser.isReleased())) {
      throw lost();
    }
  }

  /** Whether the lock has ended before its holder or its client gave it up. */
  private boolean wasLost() {
    return lostBeforeRelease || releaser.isLost();
  }

  private LockLostException lost() {
    return new LockLostException("the lock " + claim.name() + " is no longer held");
  }

  private CompletionStage<Void> renew() {
    long sentNanos = System.nanoTime();
    if (!isHeld()) {
      return CompletableFuture.completedFuture(null);
    }
    return calls
        .writeAsync(claim.put().ifMatch(revision))
        .thenAccept(
            renewed -> {
              revision = renewed.revision();
              validity.extend(sentNanos);
            })
        .exceptionallyCompose(
            failure ->
                failure.getCause() instanceof ConditionFailedException
                    ? calls.ownRevisionAsync().thenAccept(this::catchUpOrEnd)
                    : CompletableFuture.failedFuture(failure));
  }

  private void catchUpOrEnd(Optional<Revision> own) {
    if (own.isPresent()) {
      revision = own.get();
    } else {
      validity.endSoon();
    }
  }

  Releaser releaser() {
    return releaser;
  }

  /**
   * Releases the lock, even on an interrupted thread. If the cluster cannot be reached, the lock
   * expires by itself. Unlike {@link #close}, this method reports no loss.
   */
  public void release() {
    releaser.release();
  }

  /**
   * Ends the work under the lock: {@linkplain #release releases} the lock, and reports a loss. A
   * release by {@link QuorateClient#close} is no loss.
   *
   * @throws LockLostException from the first call only, if the lock was lost before its release.
   *     Another holder may then have run at the same time. The effects of the work remain
   */
  @Override
  public void close() {
    release();
    if (!closed.getAndSet(true) && wasLost()) {
      throw new LockLostException(
          "the lock "
              + claim.name()
              + " was lost before its release; check the work done under it");
    }
  }

  private void delete() {
    try {
      if (!calls.release(revision) && !deleteInDoubt) {
        lostBeforeRelease = true;
        warnings.add("is lost: its key was deleted or replaced before the release");
      }
    } catch (UnknownOutcomeException undecided) {
      deleteInDoubt = true;
      throw undecided;
    }
  }
}
