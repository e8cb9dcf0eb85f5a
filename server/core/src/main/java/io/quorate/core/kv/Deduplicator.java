package io.quorate.core.kv;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.RequestId;
import io.quorate.core.data.Sequence;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.ClientSlots;
import org.jspecify.annotations.Nullable;

/**
 * Finds the original of a retry, and refuses a sequenced write that cannot be told from a retry.
 */
public final class Deduplicator {

  /** How far a client's clock may be ahead. Later times would move the horizon into the future. */
  static final long MAX_AHEAD_MILLIS = 10_000;

  private final NodeState state;
  private final ClientSlots slots;

  public Deduplicator(NodeState state) {
    this.state = state;
    this.slots = state.store().clientSlots();
  }

  /** The receipt-only mutation of the write with this ID; null if none is known. */
  public @Nullable Mutation original(RequestId id) {
    if (id instanceof Sequence sequence) {
      ClientSlots.LastWrite last = slots.find(sequence.slot());
      return last != null && last.number() == sequence.number() ? last.toReceiptOnly() : null;
    }
    return state.store().receipts().find(id);
  }

  /** Why a request without an {@link #original} is refused; null if it is new, or not sequenced. */
  public @Nullable Refusal refusal(WriteRequest request, long nowMillis) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    if (idempotency == null || !(idempotency.id() instanceof Sequence sequence)) {
      return null;
    }
    if (slots.limit() == 0) {
      return new Refusal(
          Refusal.Kind.SEQUENCE_UNSUPPORTED,
          "sequenced writes are off, because MAX_CLIENT_SLOTS is 0; use a random Idempotency-Key");
    }
    ClientSlots.LastWrite last = slots.find(sequence.slot());
    if (last != null && last.number() > sequence.number()) {
      return new Refusal(
          Refusal.Kind.SEQUENCE_SUPERSEDED,
          "this slot is already at seq=" + last.number() + "; a new write needs a higher seq");
    }
    return checkTime(idempotency.timeMillis(), nowMillis);
  }

  private @Nullable Refusal checkTime(long sentMillis, long nowMillis) {
    long acceptedMillis = Math.max(nowMillis, slots.horizonMillis() + 1);
    if (sentMillis <= slots.horizonMillis()) {
      return Refusal.ofTime(
          Refusal.Kind.SEQUENCE_EXPIRED,
          "writes of that time are no longer remembered, so an earlier attempt may have been"
              + " applied; if there was none, send the write with time="
              + acceptedMillis,
          acceptedMillis);
    }
    if (sentMillis > acceptedMillis + MAX_AHEAD_MILLIS) {
      return Refusal.ofTime(
          Refusal.Kind.SEQUENCE_AHEAD,
          "the client's clock is ahead of the cluster's; send a new write with time="
              + acceptedMillis,
          acceptedMillis);
    }
    return null;
  }

  /** The receipt of a request that is appended now; null if it needs none. */
  public @Nullable Receipt receipt(WriteRequest request, Results results, long nowMillis) {
    WriteRequest.Idempotency idempotency = request.idempotency();
    if (idempotency == null) {
      return null;
    }
    long timeMillis = nowMillis;
    if (idempotency.id() instanceof Sequence sequence) {
      timeMillis = Math.max(timeMillis, idempotency.timeMillis());
      ClientSlots.LastWrite previous = slots.find(sequence.slot());
      if (previous != null) {
        timeMillis = Math.max(timeMillis, previous.timeMillis());
      }
    }
    return new Receipt(
        idempotency.id(),
        idempotency.fingerprint(),
        request.writes().size(),
        timeMillis,
        results.sums(),
        results.skipped(),
        idempotency.itemDigests());
  }
}
