package io.quorate.core.write;

import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.response.Evidence;
import io.quorate.core.response.PendingResponse;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Store;
import org.jspecify.annotations.Nullable;

/**
 * A refusal that reports a key's state, and so needs the evidence of a confirmed read. If a pending
 * write causes it, that write may still be lost: the refusal waits until the write is visible, or a
 * newer write of the key for which the request fails too. And a leader without its read lease may
 * have been replaced.
 */
final class HeldRefusal extends PendingResponse {

  /**
   * The change that fails because of a pending write.
   *
   * @param change without its value, which will never be written
   * @param seenVersion of the pending write's mutation
   */
  record Cause(Change change, long seenVersion) {}

  /** This object, its cause, its refusal and its places in the table. */
  private static final long BYTES = 600;

  private static final Refusal NO_READ_LEASE =
      new Refusal(Refusal.Kind.NOT_LEADING, ServingState.Basic.READ_LEASE_EXPIRED.describe());

  private static final Refusal UNCERTAIN =
      new Refusal(
          Refusal.Kind.CONDITION_UNCERTAIN,
          "whether the condition holds depends on a write of the key that was not confirmed in time");

  private static final Refusal STOPPED =
      new Refusal(
          Refusal.Kind.NOT_LEADING,
          "this node stopped leading before it was known whether the condition holds");

  private final Waiter waiter;
  private final Store store;
  private final PendingWrites pending;
  private final boolean needsReadLease;
  private Refusal refusal;

  /** Null once the refusal depends on no pending write. */
  private @Nullable Cause cause;

  /**
   * @param needsReadLease whether the leader lacked its read lease when it checked the request
   */
  HeldRefusal(
      WriteRequest request,
      Refusal refusal,
      @Nullable Cause cause,
      boolean needsReadLease,
      Store store,
      PendingWrites pending) {
    super(request.deadlineNanos());
    this.waiter = request.waiter();
    this.refusal = refusal;
    this.cause = cause;
    this.needsReadLease = needsReadLease;
    this.store = store;
    this.pending = pending;
  }

  @Override
  protected @Nullable Evidence missing(@Nullable Evidence arrived) {
    Cause current = cause;
    if (current != null && (arrived == null || !settle(current))) {
      return new Evidence.Visible(current.change().key());
    }
    cause = null;
    boolean lacksReadLease = needsReadLease && arrived != Evidence.Basic.READ_LEASE;
    return lacksReadLease ? Evidence.Basic.READ_LEASE : null;
  }

  /** Whether the refusal is certain, now that the seen write or a newer one is visible. */
  private boolean settle(Cause seen) {
    Refusal now = seen.change().refusal(store.confirmed(seen.change().key()));
    if (now != null) {
      refusal = now.forChange(refusal.changeNumber());
    }
    return now != null || pending.covering(seen.seenVersion()) == null;
  }

  @Override
  protected long fromVersion() {
    return cause == null ? 0 : cause.seenVersion();
  }

  @Override
  protected void respond() {
    waiter.refused(refusal);
  }

  @Override
  protected void timeOut() {
    fail(UNCERTAIN);
  }

  @Override
  protected void onLeadershipEnded() {
    fail(STOPPED);
  }

  private void fail(Refusal ifUncertain) {
    waiter.refused(cause == null ? NO_READ_LEASE : ifUncertain.forChange(refusal.changeNumber()));
  }

  @Override
  protected long heapBytes() {
    long bytes = BYTES + waiter.heapBytes();
    return cause == null
        ? bytes
        : bytes + cause.change().heapBytes() + cause.change().condition().paddingBytes(store);
  }
}
