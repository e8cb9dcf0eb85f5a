package io.quorate.client.call;

import java.util.concurrent.TimeUnit;

/**
 * How large a list of writes may be. A list must be uploaded within one attempt's timeout, so lists
 * start small and grow only while responses are quick. Confined to the event loop.
 */
final class ListSize {

  private static final int INITIAL_BYTES = 16 << 10;

  /** Below this, writes of ordinary size would no longer share a list. */
  private static final int MIN_BYTES = 4 << 10;

  /** Larger lists save nothing more, and delay their first items. */
  private static final int MAX_BYTES = 128 << 10;

  private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private int linkBytes = INITIAL_BYTES;
  private int nodeBytes = MAX_BYTES;

  int maxBytes() {
    return Math.min(linkBytes, nodeBytes);
  }

  /** A list of this size has succeeded or failed after this time. */
  void onEnded(int bytes, long nanos) {
    if (nanos < QUICK_NANOS) {
      linkBytes = Math.min(MAX_BYTES, Math.max(linkBytes, 2 * bytes));
    } else if (nanos > SLOW_NANOS) {
      linkBytes = Math.max(MIN_BYTES, Math.min(linkBytes, bytes / 2));
    }
  }

  /** A node has refused a list of this size, because its limit for bodies is lower. */
  void onTooLarge(int bytes) {
    nodeBytes = Math.min(nodeBytes, bytes / 2);
  }
}
