package io.quorate.core.store;

/**
 * By how much the receipts of opaque idempotency keys may take a store beyond its limit. A full
 * store must still accept deletes, and these may have receipts. But a receipt can take 30 kB, so
 * the limit on their number alone would let them fill the heap.
 */
public final class ReceiptReserve {

  private static final int SHARE_OF_STORE = 16;

  /** Some dozens of deletes, however small the store is. */
  private static final long MIN_BYTES = 16 << 10;

  private ReceiptReserve() {}

  /** The reserve of a store with this limit. */
  public static long bytesFor(long limitBytes) {
    return Math.max(MIN_BYTES, limitBytes / SHARE_OF_STORE);
  }

  /**
   * Whether further receipts fit. A store whose entries alone exceed its limit, because another
   * leader had a higher one, has the reserve too.
   */
  public static boolean fits(long bytes, Store store, long limitBytes, long reserveBytes) {
    return store.sizeBytes() + bytes - reserveBytes <= limitBytes
        || store.receipts().sizeBytes() + bytes <= reserveBytes;
  }
}
