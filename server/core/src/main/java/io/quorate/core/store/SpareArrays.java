package io.quorate.core.store;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * The arrays that slots have given up, for other slots that need one of the same length. They are
 * usually in the old generation, where the collector frees garbage only once the heap has grown.
 * Only the store's owner uses this class.
 */
final class SpareArrays {

  /** The arrays take at most the size of the store's keys and values divided by this. */
  static final int CONTENT_DIVISOR = 64;

  private static final int OVERHEAD_BYTES = 24;

  private final LongSupplier contentBytes;
  private final Map<Integer, ArrayDeque<byte[]>> byLength = new HashMap<>();
  private long sizeBytes;

  SpareArrays(LongSupplier contentBytes) {
    this.contentBytes = contentBytes;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** An array with arbitrary content. */
  byte[] take(int length) {
    if (sizeBytes > 0 && sizeBytes > limitBytes()) {
      clear(); // values were deleted, and new keys may need the heap for their index
    }
    ArrayDeque<byte[]> spares = sizeBytes == 0 ? null : byLength.get(length);
    byte[] spare = spares == null ? null : spares.pollLast();
    if (spare == null) {
      return new byte[length];
    }
    sizeBytes -= OVERHEAD_BYTES + length;
    return spare;
  }

  /** Keeps an array that no slot refers to any more. */
  void add(byte[] array) {
    long bytes = (long) OVERHEAD_BYTES + array.length;
    if (sizeBytes + bytes > limitBytes()) {
      // Otherwise lengths that are no longer written would take up the space for good.
      if (sizeBytes > 0) {
        clear();
      }
    } else {
      byLength.computeIfAbsent(array.length, first -> new ArrayDeque<>()).addLast(array);
      sizeBytes += bytes;
    }
  }

  private long limitBytes() {
    return contentBytes.getAsLong() / CONTENT_DIVISOR;
  }

  private void clear() {
    byLength.clear();
    sizeBytes = 0;
  }
}
