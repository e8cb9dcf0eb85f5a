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
 * @param lease the key with which the value is deleted; null for none. Such a value has no expiry
 *     time
 * @param graceMillis for how long after an outage the value does not expire; 0 for none. Only a
 *     value with an expiry time has a grace period
 * @param listed whether the mutations that follow are further items of a list. They are replicated
 *     and logged with this one, but readers see separate writes, and keys may repeat
 */
public record Attributes(
    int required,
    long expiresAtMillis,
    boolean expiry,
    int mutationsAfter,
    @Nullable Receipt receipt,
    boolean receiptOnly,
    @Nullable Key lease,
    long graceMillis,
    boolean listed) {

  public static final Attributes NONE = new Attributes(0, 0, false, 0, null, false);

  /** Attributes without a lease or a grace period. */
  public Attributes(
      int required,
      long expiresAtMillis,
      boolean expiry,
      int mutationsAfter,
      @Nullable Receipt receipt,
      boolean receiptOnly) {
    this(required, expiresAtMillis, expiry, mutationsAfter, receipt, receiptOnly, null, 0, false);
  }

  /** Attributes of a value that is attached to a lease. */
  public static Attributes leased(int required, Key lease) {
    return new Attributes(required, 0, false, 0, null, false, lease, 0, false);
  }

  /** Attributes of a value that expires. */
  public static Attributes expiring(int required, long expiresAtMillis) {
    return expiring(required, expiresAtMillis, 0);
  }

  /** Attributes of a value that expires, with a grace period. */
  public static Attributes expiring(int required, long expiresAtMillis, long graceMillis) {
    return new Attributes(
        required, expiresAtMillis, false, 0, null, false, null, graceMillis, false);
  }

  /** A copy that expires this much later. */
  Attributes withExpiryShifted(long millis) {
    return new Attributes(
        required,
        expiresAtMillis + millis,
        expiry,
        mutationsAfter,
        receipt,
        receiptOnly,
        lease,
        graceMillis,
        listed);
  }

  /** A copy for a receipt-only mutation. */
  Attributes toReceiptOnly() {
    return new Attributes(required, expiresAtMillis, false, 0, receipt, true);
  }

  Attributes asEndOfBatch() {
    return new Attributes(
        required, expiresAtMillis, expiry, 0, receipt, receiptOnly, lease, graceMillis, false);
  }

  /** The ID in the receipt of a sequenced write; else null. */
  public @Nullable Sequence sequence() {
    return receipt != null && receipt.id() instanceof Sequence sequence ? sequence : null;
  }

  /** Whether there is a receipt with sums or skipped items. */
  public boolean hasResults() {
    return receipt != null && !(receipt.sums().isEmpty() && receipt.skipped().isEmpty());
  }

  /** Whether there is a receipt with {@link ItemDigests}. */
  public boolean hasItemDigests() {
    return receipt != null && receipt.itemDigests() != null;
  }

  public boolean isNone() {
    return expiresAtMillis == 0
        && !expiry
        && mutationsAfter == 0
        && receipt == null
        && lease == null;
  }
}
