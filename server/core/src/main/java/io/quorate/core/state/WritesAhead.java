package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import java.util.List;
import java.util.TreeMap;

/** The mutations that a node has applied beyond a missing version. Part of its {@link History}. */
final class WritesAhead {

  /** The objects of a mutation, beyond its {@link Mutation#sizeBytes}. */
  private static final int OVERHEAD_BYTES = 120;

  private final TreeMap<Long, Mutation> byVersion = new TreeMap<>();
  private long sizeBytes;

  /** A version that {@link #bytesAfter} moves, so that it need not add up all mutations again. */
  private long cursor;

  /** Invariant: the size of the mutations through {@link #cursor}. */
  private long bytesThroughCursor;

  boolean isEmpty() {
    return byVersion.isEmpty();
  }

  boolean hasAnyThrough(long version) {
    return !byVersion.isEmpty() && byVersion.firstKey() <= version;
  }

  boolean hasSeveralWrites() {
    return !byVersion.isEmpty() && endOfOldestWrite() < byVersion.lastKey();
  }

  /** The version of the last mutation of the oldest write, which must exist. */
  long endOfOldestWrite() {
    Mutation oldest = byVersion.firstEntry().getValue();
    return oldest.version() + oldest.attributes().mutationsAfter();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  long heapBytes() {
    return sizeBytes + (long) OVERHEAD_BYTES * byVersion.size();
  }

  /** The size of the mutations above this version. Fast if it is near that of the last call. */
  long bytesAfter(long version) {
    if (!hasAnyThrough(version)) {
      return sizeBytes;
    }
    bytesThroughCursor +=
        version >= cursor ? bytesBetween(cursor, version) : -bytesBetween(version, cursor);
    cursor = version;
    return sizeBytes - bytesThroughCursor;
  }

  private long bytesBetween(long after, long through) {
    long bytes = 0;
    for (Mutation mutation : byVersion.subMap(after, false, through, true).values()) {
      bytes += mutation.sizeBytes();
    }
    return bytes;
  }

  /** A copy of the mutations above this version, in version order. */
  List<Mutation> after(long version) {
    return List.copyOf(byVersion.tailMap(version, false).values());
  }

  void add(Mutation mutation) {
    Mutation replaced = byVersion.put(mutation.version(), mutation);
    count(mutation.version(), mutation.sizeBytes() - (replaced == null ? 0 : replaced.sizeBytes()));
  }

  Mutation removeOldest() {
    Mutation oldest = byVersion.pollFirstEntry().getValue();
    count(oldest.version(), -oldest.sizeBytes());
    return oldest;
  }

  void removeThrough(long version) {
    while (hasAnyThrough(version)) {
      removeOldest();
    }
  }

  void clear() {
    byVersion.clear();
    sizeBytes = 0;
    bytesThroughCursor = 0;
  }

  private void count(long version, long bytes) {
    sizeBytes += bytes;
    if (version <= cursor) {
      bytesThroughCursor += bytes;
    }
  }
}
