package io.quorate.core.data;

import java.util.Arrays;
import java.util.Objects;

/**
 * Versions in the order in which they were added; consecutive ones form a range. Not thread-safe.
 */
public final class VersionRanges {

  private static final long[] NO_BOUNDS = {};

  /** First and last version of each range but the newest. Most replies have only that one. */
  private long[] bounds = NO_BOUNDS;

  private long newestFirst;
  private long newestLast;
  private int size;

  /** Adds one version. */
  public VersionRanges add(long version) {
    return add(version, version);
  }

  /** Adds all versions from {@code first} to {@code last}. */
  public VersionRanges add(long first, long last) {
    if (size > 0 && newestLast + 1 == first) {
      newestLast = last;
      return this;
    }
    if (size > 0) {
      storeNewest();
    }
    newestFirst = first;
    newestLast = last;
    size++;
    return this;
  }

  private void storeNewest() {
    int used = 2 * (size - 1);
    if (used == bounds.length) {
      bounds = Arrays.copyOf(bounds, Math.max(2, 2 * used));
    }
    bounds[used] = newestFirst;
    bounds[used + 1] = newestLast;
  }

  /** How many ranges there are. */
  public int size() {
    return size;
  }

  /** First version of a range, counted from 0. */
  public long first(int range) {
    return range == size - 1 ? newestFirst : bounds[2 * range];
  }

  /** Last version of a range, counted from 0. */
  public long last(int range) {
    return range == size - 1 ? newestLast : bounds[2 * range + 1];
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof VersionRanges ranges
        && size == ranges.size
        && newestFirst == ranges.newestFirst
        && newestLast == ranges.newestLast
        && Arrays.equals(bounds, ranges.bounds);
  }

  @Override
  public int hashCode() {
    return Objects.hash(newestFirst, newestLast, Arrays.hashCode(bounds));
  }

  @Override
  public String toString() {
    StringBuilder text = new StringBuilder("[");
    for (int range = 0; range < size(); range++) {
      text.append(range == 0 ? "" : ", ").append(first(range)).append("..").append(last(range));
    }
    return text.append(']').toString();
  }
}
