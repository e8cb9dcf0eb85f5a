package io.quorate.client;

import io.quorate.client.call.Call;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.Retries;
import io.quorate.client.lock.Renewer;
import io.quorate.client.lock.Validity;
import io.quorate.client.thread.Warnings;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A key with a time to live, which the client renews in the background. The cluster deletes the
 * keys that are attached to it, all at once, when the lease is closed or expires. Thread-safe.
 *
 * <pre>{@code
 * try (Lease lease = client.lease("leases/api-1", Duration.ofSeconds(10))) {
 *   lease.put("services/api/1", "10.0.0.7:8443");
 *   lease.ended().join();
 * }
 * }</pre>
 */
public final class Lease implements AutoCloseable {

  private final Calls calls;
  private final Caller caller;
  private final Dispatcher dispatcher;
  private final String key;
  private final Duration ttl;

  /** Zero for none. */
  private final Duration grace;

  private final Quorum quorum;

  /** The key's value, which tells this lease from a later one of the same name. */
  private final String owner =
      "lease " + UUID.randomUUID() + " of process " + ProcessHandle.current().pid();

  /** The latest known revision of the key with that value. */
  private volatile Revision revision = Revision.NONE;

  private final Validity validity;
  private final Releaser releaser;
  private final Warnings warnings;

  private Lease(
      Calls calls,
      Caller caller,
      Dispatcher dispatcher,
      String key,
      Duration ttl,
      Duration grace,
      Quorum quorum,
      Duration timeout) {
    this.calls = calls;
    this.caller = caller;
    this.dispatcher = dispatcher;
    this.key = key;
    this.ttl = ttl;
    this.grace = grace;
    this.quorum = quorum;
    this.validity = create(new Retries(timeout));
    this.warnings = new Warnings(caller.threads().callbacks(), "the lease " + key);
    this.releaser = new Releaser(validity, quorum, warnings, this::revoke);
  }

  /** Creates the key, and starts to renew it. */
  static Lease open(
      Calls calls,
      Caller caller,
      Dispatcher dispatcher,
      String key,
      Duration ttl,
      Duration grace,
      Quorum quorum,
      Duration timeout) {
    if (!isInRange(ttl)) {
      throw new IllegalArgumentException(
          "the time to live of a lease is from a second to a year, not " + ttl);
    }
    if (!grace.isZero() && !isInRange(grace)) {
      throw new IllegalArgumentException(
          "the grace period of a lease is from a second to a year, not " + grace);
    }
    Lease lease = new Lease(calls, caller, dispatcher, key, ttl, grace, quorum, timeout);
    Renewer.start(dispatcher.threads(), lease.validity, ttl, lease.warnings, lease::renew);
    return lease;
  }

  private static boolean isInRange(Duration time) {
    return time.compareTo(Duration.ofSeconds(1)) >= 0 && time.toDays() <= 365;
  }

  private Operation withGrace(Operation operation) {
    return grace.isZero() ? operation : operation.grace(grace);
  }

  private Validity create(Retries retries) {
    Operation put = withGrace(Operation.put(key, owner).ttl(ttl)).ifAbsent();
    do {
      Validity created =
          new Validity(
              ttl,
              System.nanoTime(),
              /* resumable= */ !grace.isZero(),
              dispatcher.threads().callbacks());
      try {
        revision = dispatcher.run(guarded(put)).revision();
      } catch (ConditionFailedException failed) {
        if (!put.item.failsForGood()) {
          throw failed;
        }
        put = put.ifAbsent(); // the key of the last round has expired meanwhile
        continue;
      }
      if (created.remainingNanos() > ttl.toNanos() / 2) {
        return created;
      }
      // After a slow write, too little time is left, and the next round starts afresh.
      put = refresh(dispatcher.run(calls.get(key))) ? put.ifMatch(revision) : put.ifAbsent();
    } while (retries.pause());
    throw new UnavailableException(
        "writes are too slow to keep the lease " + key + " for " + ttl.toMillis() + " ms");
  }

  /** The key that represents the lease. */
  public String key() {
    return key;
  }

  /**
   * Whether the lease cannot have expired yet, by this machine's clock, and is not known to be
   * deleted. A grace period does not lengthen this time, because the client cannot tell an outage
   * of the cluster from being cut off.
   *
   * <p>Without a grace period, false is final. With one, false means that the lease may or may not
   * exist, until a renewal succeeds or {@link #ended} completes. After such a renewal this is true
   * again, and the lease has existed all along.
   */
  public boolean isAlive() {
    return validity.isValid();
  }

  /**
   * Completes when the lease is closed or lost. If another client deletes the lease, that is at the
   * next renewal.
   *
   * <p>Without a grace period, failing renewals complete this before the cluster deletes the keys.
   * With one, the client goes on until the cluster reports the lease gone, or denies access to it
   * for good while it is not {@linkplain #isAlive alive}. A client that is cut off thus finds out
   * only after the keys are deleted.
   */
  public CompletableFuture<Void> ended() {
    return validity.ended();
  }

  /** As {@link #put(String, byte[])}, with the text as UTF-8. */
  public WriteResult put(String attachedKey, String value) {
    return put(attachedKey, value.getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Stores a value that is deleted with this lease, using the lease's quorum. For conditions and
   * batches, see {@link Operation#lease(Lease)}.
   *
   * @throws ConditionFailedException if the lease has ended
   */
  public WriteResult put(String attachedKey, byte[] value) {
    return dispatcher.run(calls.write(Operation.put(attachedKey, value).lease(this), quorum));
  }

  /** Applies the puts in one batch, or else closes the lease. */
  Lease attachOrClose(List<Operation> puts) {
    try {
      if (!puts.isEmpty()) {
        dispatcher.run(calls.batch(puts.stream().map(put -> put.lease(this)).toList(), quorum));
      }
      return this;
    } catch (RuntimeException | Error failure) {
      close();
      throw failure;
    }
  }

  private CompletionStage<?> renew() {
    long sentNanos = System.nanoTime();
    return dispatcher
        .submitRenewal(guarded(withGrace(Operation.renew(key, ttl)).ifMatch(revision)))
        .thenAccept(
            renewed -> {
              revision = renewed.revision();
              validity.extend(sentNanos);
            })
        .exceptionallyCompose(
            failure -> endIfLost().thenCompose(checked -> unlessConflict(failure)));
  }

  /** A conflict is no failure, because {@link #endIfLost} has resolved it. */
  private static CompletionStage<Void> unlessConflict(Throwable failure) {
    return failure.getCause() instanceof ConditionFailedException
        ? CompletableFuture.completedFuture(null)
        : CompletableFuture.failedFuture(failure);
  }

  private CompletionStage<Void> endIfLost() {
    return dispatcher
        .submitRenewal(calls.get(key))
        .thenAccept(
            current -> {
              if (!refresh(current)) {
                validity.endSoon();
              }
            })
        .whenComplete((ignored, failure) -> endIfDenied(failure));
  }

  /** A client that may no longer read the lease would never learn of its end. */
  private void endIfDenied(@Nullable Throwable failure) {
    if (failure instanceof CompletionException
        && failure.getCause() instanceof RejectedException rejected
        && (rejected.status() == 401 || rejected.status() == 403)
        && !caller.canPass(rejected)
        && !isAlive()) {
      validity.endSoon();
    }
  }

  /**
   * Catches up with a renewal of unknown outcome. Returns whether the key is still this lease's.
   */
  private boolean refresh(Optional<KeyValue> current) {
    Optional<KeyValue> own = current.filter(entry -> entry.text().equals(owner));
    own.ifPresent(entry -> revision = entry.revision());
    return own.isPresent();
  }

  private Call<WriteResult> guarded(Operation operation) {
    return calls.write(operation, quorum).guardedByLock();
  }

  /**
   * Deletes the lease and its keys. If the cluster cannot be reached, they expire by themselves.
   */
  @Override
  public void close() {
    releaser.release();
  }

  boolean hasEnded() {
    return validity.hasEnded();
  }

  Releaser releaser() {
    return releaser;
  }

  private void revoke() {
    boolean own = true;
    while (own && !tryDelete()) {
      own = refresh(dispatcher.run(calls.get(key)));
    }
  }

  private boolean tryDelete() {
    try {
      dispatcher.run(guarded(Operation.delete(key).ifMatch(revision)));
      return true;
    } catch (ConditionFailedException renewedOrReplaced) {
      return false;
    }
  }
}
