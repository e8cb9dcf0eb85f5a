package io.quorate.core.replicate;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.VersionSet;
import io.quorate.core.message.Outbox;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * The writes that wait until one follower has reached their {@linkplain ReplicatedWrites#barrierOf
 * barrier}. They count as in flight, so the follower's window bounds them.
 *
 * <p>A follower applies and logs an append in order. So writes that depend on each other can travel
 * as one group, and any number of adds to one counter take a single round trip.
 */
final class DependentWrites {

  /** By first version. */
  private final TreeMap<Long, List<Mutation>> held = new TreeMap<>();

  /** How far {@link #skip} has come since a write was last removed. */
  private long skippedThrough;

  /** The size of the held writes through that version. */
  private long skippedBytes;

  void add(List<Mutation> write) {
    held.put(write.get(0).version(), write);
  }

  void clear() {
    held.clear();
    resetSkipped();
  }

  private void resetSkipped() {
    skippedThrough = 0;
    skippedBytes = 0;
  }

  /** The last version v for which all of (base, v] are held or acknowledged. */
  long skip(long base, VersionSet acknowledged) {
    skippedThrough = acknowledged.endOfRun(Math.max(base, skippedThrough));
    List<Mutation> write;
    while ((write = held.get(skippedThrough + 1)) != null) {
      skippedBytes += sizeBytes(write);
      skippedThrough = acknowledged.endOfRun(skippedThrough + write.size());
    }
    return skippedThrough;
  }

  long skippedBytes() {
    return skippedBytes;
  }

  /** Whether {@link #nextGroup} has anything to send. */
  boolean hasGroup(VersionSet acknowledged, ReplicatedWrites writes) {
    return !held.isEmpty() && writes.barrierOf(oldest()) <= acknowledged.through();
  }

  /** Removes the oldest writes that need only acknowledged versions and each other. */
  List<Mutation> nextGroup(VersionSet acknowledged, ReplicatedWrites writes) {
    List<Mutation> group = new ArrayList<>();
    long covered = acknowledged.through();
    long bytes = 0;
    while (!held.isEmpty() && writes.barrierOf(oldest()) <= covered) {
      List<Mutation> write = oldest();
      bytes += sizeBytes(write);
      if (bytes > Outbox.MAX_GROUP_BYTES && !group.isEmpty()) {
        break;
      }
      group.addAll(held.pollFirstEntry().getValue());
      if (write.get(0).version() == covered + 1) {
        covered = acknowledged.endOfRun(covered + write.size());
      }
    }
    resetSkipped();
    return group;
  }

  private List<Mutation> oldest() {
    return held.firstEntry().getValue();
  }

  private static long sizeBytes(List<Mutation> write) {
    long bytes = 0;
    for (Mutation mutation : write) {
      bytes += mutation.sizeBytes();
    }
    return bytes;
  }
}
