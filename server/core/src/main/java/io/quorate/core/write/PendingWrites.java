package io.quorate.core.write;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The writes that are appended but not visible, in version order.
 *
 * <p>An intrusive linked list, oldest to newest, and an intrusive hash table by version.
 * Consecutive versions get consecutive slots, so only a write that stays pending for long collides
 * with later ones.
 */
final class PendingWrites {

  private @Nullable Write oldest;
  private @Nullable Write newest;

  /**
   * First write of each slot, the others by {@link Write#nextInSlot}. Slot of version v: {@code v &
   * (slots.length - 1)}. Invariant: size <= slots.length.
   */
  private @Nullable Write[] slots = new Write[64];

  /** The writes of several mutations, by their first version. */
  private final TreeMap<Long, Write> batches = new TreeMap<>();

  /**
   * The oldest pending version of each key. Built on demand, and invalidated when a write is added
   * or removed.
   */
  private @Nullable Map<Key, Long> oldestVersionByKey;

  private int size;

  /** The number of pending writes for each quorum size. */
  private final int[] countByQuorum = new int[Membership.MAX_FOLLOWERS + 1];

  /** The number of pending writes for each number of zones. */
  private final int[] countByZones = new int[Membership.MAX_FOLLOWERS + 2];

  /** How many pending writes require several zones. */
  private int zoned;

  /** How many items the pending lists have beyond their first. */
  private int furtherItems;

  /** The size of all pending writes. */
  private long sizeBytes;

  /** How many writes are {@link Write#overdue}. */
  private int overdue;

  /** Adds a write that is newer than all others. */
  void add(Write write) {
    oldestVersionByKey = null;
    if (size == slots.length) {
      grow();
    }
    Write before = newest;
    write.older = before;
    if (before == null) {
      oldest = write;
    } else {
      before.newer = write;
    }
    newest = write;
    addToSlot(write);
    if (write.firstVersion() < write.version()) {
      batches.put(write.firstVersion(), write);
    }
    size++;
    Invariants.check(size <= slots.length, "the table has a slot for each write");
    countByQuorum[write.writeQuorum()]++;
    countByZones[write.requiredZones()]++;
    zoned += write.requiredZones() > 1 ? 1 : 0;
    sizeBytes += write.sizeBytes();
    furtherItems += furtherItems(write);
  }

  private static int furtherItems(Write write) {
    return Mutation.areBatch(write.mutations()) ? 0 : write.mutations().size() - 1;
  }

  private void addToSlot(Write write) {
    int slot = slot(write.version());
    write.nextInSlot = slots[slot];
    slots[slot] = write;
  }

  /** Doubles the table. */
  private void grow() {
    slots = new Write[2 * slots.length];
    for (Write write = oldest; write != null; write = write.newer) {
      addToSlot(write);
    }
  }

  /** Removes the write, if it is there. */
  void remove(Write write) {
    if (!removeFromSlot(write)) {
      return;
    }
    oldestVersionByKey = null;
    Write before = write.older;
    Write after = write.newer;
    if (before == null) {
      oldest = after;
    } else {
      before.newer = after;
    }
    if (after == null) {
      newest = before;
    } else {
      after.older = before;
    }
    write.older = null;
    write.newer = null;
    if (!batches.isEmpty()) {
      batches.remove(write.firstVersion());
    }
    size--;
    countByQuorum[write.writeQuorum()]--;
    countByZones[write.requiredZones()]--;
    zoned -= write.requiredZones() > 1 ? 1 : 0;
    sizeBytes -= write.sizeBytes();
    furtherItems -= furtherItems(write);
    overdue -= write.overdue ? 1 : 0;
  }

  private boolean removeFromSlot(Write write) {
    int slot = slot(write.version());
    Write before = null;
    Write at = slots[slot];
    while (at != null && at != write) {
      before = at;
      at = at.nextInSlot;
    }
    if (at == null) {
      return false;
    }
    if (before == null) {
      slots[slot] = write.nextInSlot;
    } else {
      before.nextInSlot = write.nextInSlot;
    }
    write.nextInSlot = null;
    return true;
  }

  /** The write whose last version this is, or null when none is. */
  @Nullable Write get(long version) {
    Write write = slots[slot(version)];
    while (write != null && write.version() != version) {
      write = write.nextInSlot;
    }
    return write;
  }

  /** The write that contains this version, or null if there is none. */
  @Nullable Write covering(long version) {
    Write found = get(version);
    if (found != null || batches.isEmpty()) {
      return found;
    }
    Map.Entry<Long, Write> before = batches.floorEntry(version);
    return before == null || before.getValue().version() < version ? null : before.getValue();
  }

  private int slot(long version) {
    return (int) version & (slots.length - 1);
  }

  /** The response to this pending write has timed out. */
  void markOverdue(Write write) {
    Invariants.check(!write.overdue, "a write is counted as overdue once");
    write.overdue = true;
    overdue++;
  }

  /** How many writes are not overdue. */
  int waiting() {
    return size - overdue;
  }

  int furtherItems() {
    return furtherItems;
  }

  int overdue() {
    return overdue;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The largest quorum of any pending write; 0 if there is none. */
  int largestQuorum() {
    return highestUsed(countByQuorum);
  }

  /** The most zones that any pending write requires; at least 1. */
  int mostZones() {
    return zoned == 0 ? 1 : highestUsed(countByZones);
  }

  private static int highestUsed(int[] counts) {
    int index = counts.length - 1;
    while (index > 0 && counts[index] == 0) {
      index--;
    }
    return index;
  }

  int countWithQuorum(int quorum) {
    return countByQuorum[quorum];
  }

  /** The write with the lowest version, or null if there is none. */
  @Nullable Write oldest() {
    return oldest;
  }

  /** The newest version through this one, the last assigned, that is not pending. */
  long newestVisible(long lastVersion) {
    long version = lastVersion;
    for (Write write = newest; write != null && write.version() == version; write = write.older) {
      version = write.firstVersion() - 1;
    }
    return version;
  }

  /** All writes, oldest first, in a new list. */
  List<Write> all() {
    return between(0, Long.MAX_VALUE);
  }

  /** The writes in (after, through], oldest first, in a new list. */
  List<Write> between(long after, long through) {
    List<Write> found = new ArrayList<>();
    for (Write write = oldest; write != null && write.version() <= through; write = write.newer) {
      if (write.version() > after) {
        found.add(write);
      }
    }
    return found;
  }

  /** Whether a write of the key with a version below {@code version} is pending. */
  boolean hasOlder(Key key, long version) {
    if (oldest == null || oldest.firstVersion() >= version) {
      return false;
    }
    Map<Key, Long> versions = oldestVersionByKey;
    if (versions == null) {
      versions = new HashMap<>();
      for (Write write = oldest; write != null; write = write.newer) {
        for (Mutation mutation : write.mutations()) {
          versions.putIfAbsent(mutation.key(), mutation.version());
        }
      }
      oldestVersionByKey = versions;
    }
    Long first = versions.get(key);
    return first != null && first < version;
  }
}
