package io.quorate.client;

import io.quorate.client.call.Call;
import io.quorate.client.call.Caller;
import io.quorate.client.call.Calls;
import io.quorate.client.call.Dispatcher;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The requests of one claim to a lock. No call of the application can delay them: a blocking one
 * has a connection to itself, and the others share those of renewals.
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

  /** One of the operations must have a condition on the revision of the lock's key. */
  WriteResult batch(List<Operation> operations) {
    return caller.run(calls.batch(operations, claim.quorum()).guardedByLock(), timeout);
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
