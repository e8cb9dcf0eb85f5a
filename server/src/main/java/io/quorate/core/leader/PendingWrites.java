package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The writes that are appended and not confirmed, in version order: those within their deadline,
 * and those past it.
 *
 * <p>A list, oldest to newest, and a hash table by version, both linked through the writes
 * themselves. Consecutive versions get consecutive slots; a write that stays long shares its slot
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
  private final TreeMap<Long, Write> several = new TreeMap<>();

  /**
   * Oldest pending version of each key. Made on demand, and dropped when a write is added or
   * removed.
   */
  private @Nullable Map<Key, Long> oldestOfKeys;

  private int size;

  /** How many of them have to be acknowledged by this many followers. */
  private final int[] ofQuorum = new int[Leader.MAX_FOLLOWERS + 1];

  /** Bytes of all of them. */
  private long sizeBytes;

  /** How many are past their deadline. */
  private int overdue;

  /** No running deadline is earlier. */
  private long earliestDeadlineNanos = Long.MAX_VALUE;

  /** Adds a write that is newer than all others. */
  void add(Write write) {
    oldestOfKeys = null;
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
    enter(write);
    if (write.firstVersion() < write.version()) {
      several.put(write.firstVersion(), write);
    }
    size++;
    ofQuorum[write.required()]++;
    sizeBytes += write.sizeBytes();
    earliestDeadlineNanos = Math.min(earliestDeadlineNanos, write.deadlineNanos());
  }

  private void enter(Write write) {
    int slot = slot(write.version());
    write.nextInSlot = slots[slot];
    slots[slot] = write;
  }

  /** Doubles the table. */
  private void grow() {
    slots = new Write[2 * slots.length];
    for (Write write = oldest; write != null; write = write.newer) {
      enter(write);
    }
  }

  /** Removes the write, if it is there. */
  void remove(Write write) {
    if (!leaveSlot(write)) {
      return;
    }
    oldestOfKeys = null;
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
    if (!several.isEmpty()) {
      several.remove(write.firstVersion());
    }
    size--;
    ofQuorum[write.required()]--;
    sizeBytes -= write.sizeBytes();
    overdue -= write.isOverdue() ? 1 : 0;
  }

  private boolean leaveSlot(Write write) {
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

  /** The write that has this version among its own, or null when there is none. */
  @Nullable Write covering(long version) {
    Write found = get(version);
    if (found != null || several.isEmpty()) {
      return found;
    }
    Map.Entry<Long, Write> before = several.floorEntry(version);
    return before == null || before.getValue().version() < version ? null : before.getValue();
  }

  private int slot(long version) {
    return (int) version & (slots.length - 1);
  }

  /** How many are still within their deadline. */
  int waiting() {
    return size - overdue;
  }

  /** How many are past their deadline. */
  int overdue() {
    return overdue;
  }

  long sizeBytes() {
    return sizeBytes;
  }

  /** The most followers that any of them has to be acknowledged by; 0 when there are none. */
  int largestQuorum() {
    int quorum = ofQuorum.length - 1;
    while (quorum > 0 && ofQuorum[quorum] == 0) {
      quorum--;
    }
    return quorum;
  }

  /** The one with the lowest version, or null when there is none. */
  @Nullable Write oldest() {
    return oldest;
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
    Map<Key, Long> versions = oldestOfKeys;
    if (versions == null) {
      versions = new HashMap<>();
      for (Write write = oldest; write != null; write = write.newer) {
        for (Mutation mutation : write.mutations()) {
          versions.putIfAbsent(mutation.key(), mutation.version());
        }
      }
      oldestOfKeys = versions;
    }
    Long first = versions.get(key);
    return first != null && first < version;
  }

  /** Marks those whose deadline has passed, and answers whoever waits for them. */
  void expire(long nowNanos) {
    if (nowNanos < earliestDeadlineNanos) {
      return;
    }
    earliestDeadlineNanos = Long.MAX_VALUE;
    for (Write write : between(0, Long.MAX_VALUE)) {
      if (write.isOverdue()) {
        continue;
      }
      if (write.deadlineNanos() <= nowNanos) {
        overdue++;
        write.markOverdue();
      } else {
        earliestDeadlineNanos = Math.min(earliestDeadlineNanos, write.deadlineNanos());
      }
    }
  }

  /** Tells everyone who waits that the outcome is unknown. */
  void abandon() {
    for (Write write : between(0, Long.MAX_VALUE)) {
      write.answer(Waiter.Outcome.UNKNOWN);
    }
  }
}
