package io.quorate.core.flow;

/**
 * Tracks which of one {@link WriteClass}'s writes are its newest few bytes. A follower that has all
 * earlier ones may be sent another, however busy the other classes keep its link.
 */
final class Allowance {

  /** The allowance is tracked in this many parts. */
  private static final int PARTS = 16;

  private final long partBytes;

  /** A ring of the versions that completed the latest parts. */
  private final long[] partEnds = new long[PARTS];

  /** The oldest place in {@link #partEnds}. */
  private int oldestPart;

  /** The bytes since the latest part ended. Invariant: below {@link #partBytes}. */
  private long openBytes;

  Allowance(long bytes) {
    this.partBytes = Math.max(1, bytes / PARTS);
  }

  void onAppended(long version, long bytes) {
    openBytes = Math.min(openBytes + bytes, PARTS * partBytes);
    while (openBytes >= partBytes) {
      openBytes -= partBytes;
      partEnds[oldestPart] = version;
      oldestPart = (oldestPart + 1) % PARTS;
    }
  }

  /** The class's writes after this version are smaller than the allowance. */
  long exceededThrough() {
    return partEnds[oldestPart];
  }
}
