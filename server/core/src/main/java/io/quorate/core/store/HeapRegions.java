package io.quorate.core.store;

/**
 * How much heap an array occupies if the collector divides the heap into regions, as G1 does. An
 * array never spans two regions, unless it exceeds half of one: then it has whole regions to
 * itself.
 *
 * @param regionBytes the size of a region; 0 if the heap has none
 */
public record HeapRegions(long regionBytes) {

  public static final HeapRegions NONE = new HeapRegions(0);

  private static final int ARRAY_HEADER_BYTES = 16;

  /** If this many arrays fit in a region, the unused rest of the region is not counted. */
  private static final int MANY = 16;

  /**
   * The bytes that an array of this length occupies: at least its length, and at most twice that
   * plus two headers.
   */
  public long footprint(int length) {
    long size = (long) length + ARRAY_HEADER_BYTES;
    if (regionBytes == 0 || size * MANY <= regionBytes) {
      return length;
    }
    return 2 * size > regionBytes
        ? (size + regionBytes - 1) / regionBytes * regionBytes
        : regionBytes / (regionBytes / size);
  }
}
