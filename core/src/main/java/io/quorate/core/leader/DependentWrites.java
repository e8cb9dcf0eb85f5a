package io.quorate.core.leader;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.VersionSet;
import io.quorate.core.message.Outbox;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The writes that wait until one follower has reached their {@linkplain Barriers barrier}. They
 * count as in flight, so the follower's window bounds them.
 *
 * <p>A follower applies and logs an append in order. So writes that depend on each other can travel
 * as one group, and any number of adds to one counter take a single round trip.
 */
final class DependentWrites {

  /** Invariant: in version order. */
  private final ArrayDeque<List<Mutation>> held = new ArrayDeque<>();

  void add(List<Mutation> write) {
    held.add(write);
  }

  void clear() {
    held.clear();
  }

  /** Whether {@link #nextGroup} has anything to send. */
  boolean hasGroup(VersionSet acknowledged, Barriers barriers) {
    return !held.isEmpty() && barriers.of(held.element()) <= acknowledged.through();
  }

  /** Removes the oldest writes that need only acknowledged versions and each other. */
  List<Mutation> nextGroup(VersionSet acknowledged, Barriers barriers) {
    List<Mutation> group = new ArrayList<>();
    long covered = acknowledged.through();
    long bytes = 0;
    while (!held.isEmpty() && barriers.of(held.element()) <= covered) {
      List<Mutation> write = held.element();
      for (Mutation mutation : write) {
        bytes += mutation.sizeBytes();
      }
      if (bytes > Outbox.MAX_GROUP_BYTES && !group.isEmpty()) {
        break;
      }
      group.addAll(held.remove());
      if (write.get(0).version() == covered + 1) {
        covered = acknowledged.endOfRun(covered + write.size());
      }
    }
    return group;
  }
}
