package io.quorate.client;

import io.quorate.client.call.Call;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.Dispatcher;
import io.quorate.client.call.WriteCall;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one claim to a lock. Fenced batches run like the application's other calls. No
 * such call can delay the rest: a blocking request has a connection to itself, and the others share
 * those of renewals.
 */
record LockCalls(
    LockClaim claim, Calls calls, Caller caller, Dispatcher dispatcher, Duration timeout) {

  LockCalls withTimeout(Duration other) {
    return new LockCalls(claim, calls, caller, dispatcher, other);
  }

  Optional<KeyValue> get() {
    return caller.run(calls.get(claim.name()), timeout);
  }

  /** The revision of the lock's key; null unless the key is this claim's. */
  @Nullable Revision ownRevision() {
    return get().filter(claim::owns).map(KeyValue::revision).orElse(null);
  }

  /** As {@link #ownRevision}. */
  CompletableFuture<Optional<Revision>> ownRevisionAsync() {
    return dispatcher
        .submitRenewal(calls.get(claim.name()))
        .thenApply(entry -> entry.filter(claim::owns).map(KeyValue::revision));
  }

  /** Makes one request in the leader's queue. */
  QueueCall.Result queue(QueueCall.Place place) {
    Call<WriteResult> put = calls.write(claim.put().ifAbsent(), claim.quorum()).withoutKey();
    return caller.run(new QueueCall(put, place), timeout);
  }

  /** The operation must have a condition on the lock's key. */
  WriteResult write(Operation operation) {
    return caller.run(guarded(operation), timeout);
  }

  /** As {@link #write}. */
  CompletableFuture<WriteResult> writeAsync(Operation operation) {
    return dispatcher.submitRenewal(guarded(operation));
  }

  private Call<WriteResult> guarded(Operation operation) {
    return calls.write(operation, claim.quorum()).guardedByLock();
  }

  /**
   * Applies a batch whose first item checks the value of the lock's key.
   *
   * @param mayReturn whether the key could get that value again after the lock is lost
   */
  WriteResult batchFencedByValue(List<Operation> operations, boolean mayReturn) {
    return dispatcher.run(batch(claim.check(), operations).fencedByValue(mayReturn));
  }

  /** Applies a batch whose first item renews the lock's key, if that has this revision. */
  WriteResult batchFencedByRenewal(List<Operation> operations, Revision revision) {
    return dispatcher.run(batch(claim.put().ifMatch(revision), operations).guardedByLock());
  }

  private WriteCall<WriteResult> batch(Operation fence, List<Operation> operations) {
    return calls.batch(
        Stream.concat(Stream.of(fence), operations.stream()).toList(), claim.quorum());
  }

  /**
   * Deletes the key if it is this claim's, and returns whether it was.
   *
   * @param known the latest known revision of the key; null for none
   */
  boolean release(@Nullable Revision known) {
    Revision revision = known == null ? ownRevision() : known;
    while (revision != null && !tryDelete(revision)) {
      revision = ownRevision();
    }
    return revision != null;
  }

  /** As {@link #release}, for a key that nothing renews. */
  void releaseAsync() {
    ownRevisionAsync().thenAccept(own -> own.map(this::delete).ifPresent(this::writeAsync));
  }

  private boolean tryDelete(Revision revision) {
    try {
      write(delete(revision));
      return true;
    } catch (ConditionFailedException renewedOrTakenOver) {
      return false;
    }
  }

  private Operation delete(Revision revision) {
    return Operation.delete(claim.name()).ifMatch(revision);
  }
}
