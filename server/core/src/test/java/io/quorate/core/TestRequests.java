package io.quorate.core;

import io.quorate.core.data.Key;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Requests with defaults for what most tests leave alone. */
public final class TestRequests {
  private TestRequests() {}

  /** A request that names its quorum as a number. */
  public static WriteRequest write(
      List<Change> changes,
      WriteRequest.@Nullable Idempotency idempotency,
      int writeQuorum,
      long deadlineNanos,
      Waiter waiter) {
    return new WriteRequest(
        changes, idempotency, writeQuorum, writeQuorum == 0, deadlineNanos, waiter, 1, null);
  }

  /** A put, or a delete where the value is null, of one key. */
  public static WriteRequest write(
      Key key,
      byte @Nullable [] value,
      Condition condition,
      int required,
      long deadlineNanos,
      Waiter waiter) {
    return write(
        List.of(new Change(key, value, condition, 0)), null, required, deadlineNanos, waiter);
  }

  /** For an opaque key. */
  public static WriteRequest.Idempotency idempotency(String key, Receipt.Fingerprint fingerprint) {
    return new WriteRequest.Idempotency(new RequestId.Text(key), fingerprint, 0, null);
  }
}
