package io.quorate.client;

import io.quorate.client.lock.Renewer;
import io.quorate.client.lock.Validity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * A lock that is held: a key with a time to live, which the client renews in the background. Not
 * reentrant. Thread-safe.
 *
 * <p>A holder can be paused for longer than its lock lasts. So make its effects conditional: write
 * to the cluster through {@link #write}, and pass {@link #token} to other systems.
 */
public final class FencedLock implements AutoCloseable {
  private final LockCalls calls;
  private final LockClaim claim;
  private final long token;
  private final Validity validity;
  private final Releaser releaser;

  /**
   * The end of the last turn. Writes of the key take turns, because each needs the revision of the
   * one before. A monitor would block the thread that all renewals share.
   */
  private final AtomicReference<CompletableFuture<?>> lastTurn =
      new AtomicReference<>(CompletableFuture.completedFuture(null));

  /** The latest known revision of the lock's key. Used only during a turn. */
  private Revision revision;

  FencedLock(LockCalls calls, Revision acquired, Validity validity) {
    this.calls = calls;
    this.claim = calls.claim();
    this.token = acquired.version();
    this.revision = acquired;
    this.validity = validity;
    this.releaser = new Releaser(validity, claim.quorum(), this::deleteInTurn);
  }

  FencedLock start() {
    Renewer.start(calls.dispatcher().threads(), validity, claim.ttl(), this::renewInTurn);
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
   * Applies the operations atomically, and only if the cluster still has this lock. Also renews it.
   *
   * @throws LockLostException if the lock is no longer held
   */
  public WriteResult write(List<Operation> operations) {
    if (isHeld()) {
      CompletableFuture<?> turn = awaitTurn();
      try {
        WriteResult result = writeFenced(operations);
        if (result != null) {
          return result;
        }
      } finally {
        turn.complete(null);
      }
    }
    validity.end();
    throw new LockLostException("the lock " + claim.name() + " is no longer held");
  }

  /** Returns the end of the caller's turn, which the caller must complete. */
  private CompletableFuture<?> awaitTurn() {
    CompletableFuture<?> turn = new CompletableFuture<>();
    lastTurn.getAndSet(turn).join();
    return turn;
  }

  /** Null if the lock is lost. */
  private @Nullable WriteResult writeFenced(List<Operation> operations) {
    while (isHeld()) {
      long sentNanos = System.nanoTime();
      List<Operation> batch = new ArrayList<>(List.of(claim.put().ifMatch(revision)));
      batch.addAll(operations);
      try {
        WriteResult result = calls.batch(batch);
        revision =
            new Revision(
                result.revision().epoch(),
                result.revision().version()
                    - operations.stream().filter(operation -> operation.item.isWrite()).count());
        validity.extend(sentNanos);
        return result;
      } catch (ConditionFailedException failed) {
        if (failed.index() > 0) {
          throw new ConditionFailedException(
              String.valueOf(failed.getMessage()), failed.index() - 1, failed.isLeaseMissing());
        }
        // A renewal of unknown outcome may have changed the revision.
        Revision own = calls.ownRevision();
        if (own == null) {
          return null;
        }
        revision = own;
      }
    }
    return null;
  }

  private CompletionStage<?> renewInTurn() {
    CompletableFuture<?> turn = new CompletableFuture<>();
    return lastTurn
        .getAndSet(turn)
        .thenCompose(previous -> renew())
        .whenComplete((result, failure) -> turn.complete(null));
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
   * expires by itself.
   */
  @Override
  public void close() {
    releaser.release();
  }

  private void deleteInTurn() {
    CompletableFuture<?> turn = awaitTurn();
    try {
      calls.release(revision);
    } finally {
      turn.complete(null);
    }
  }
}
