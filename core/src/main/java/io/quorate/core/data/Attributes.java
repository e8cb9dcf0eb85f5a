package io.quorate.core.data;

import org.jspecify.annotations.Nullable;

/**
 * The optional metadata of a mutation. Most mutations have none.
 *
 * @param required the write's quorum, in follower acknowledgements
 * @param expiresAtMillis when the value expires, by the {@code ClusterClock}; 0 for never
 * @param expiry whether the mutation deletes an expired value
 * @param mutationsAfter how many mutations of the same write follow, with consecutive versions
 * @param receipt detects duplicates of the request; null if there is none. In a batch, only the
 *     last mutation has the receipt
 * @param receiptOnly whether the mutation only transports a receipt, and leaves its key unchanged
 */
public record Attributes(
    int required,
    long expiresAtMillis,
    boolean expiry,
    int mutationsAfter,
    @Nullable Receipt receipt,
    boolean receiptOnly) {

  public static final Attributes NONE = new Attributes(0, 0, false, 0, null, false);

  /** Attributes of a value that expires. */
  public static Attributes expiring(int required, long expiresAtMillis) {
    return new Attributes(required, expiresAtMillis, false, 0, null, false);
  }

  /** A copy that expires this much later. */
  Attributes withExpiryShifted(long millis) {
    return new Attributes(
        required, expiresAtMillis + millis, expiry, mutationsAfter, receipt, receiptOnly);
  }

  /** A copy for a receipt-only mutation. */
  Attributes toReceiptOnly() {
    return new Attributes(required, expiresAtMillis, false, 0, receipt, true);
  }

  Attributes asEndOfBatch() {
    return new Attributes(required, expiresAtMillis, expiry, 0, receipt, receiptOnly);
  }

  /** The ID in the receipt of a sequenced write; else null. */
  public @Nullable Sequence sequence() {
    return receipt != null && receipt.id() instanceof Sequence sequence ? sequence : null;
  }

  public boolean isNone() {
    return expiresAtMillis == 0 && !expiry && mutationsAfter == 0 && receipt == null;
  }
}
