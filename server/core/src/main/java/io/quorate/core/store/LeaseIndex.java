package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The keys whose newest value is attached to each lease. Only the store's owner uses this index.
 */
public final class LeaseIndex {

  /** Invariant: no set is empty. A tree never pauses to resize. */
  private final NavigableMap<Key, Set<Slot>> byLease = new TreeMap<>();

  /** The store now holds {@code now} in this slot instead of {@code before}. */
  void replaced(Slot slot, @Nullable Entry before, @Nullable Entry now) {
    if (before instanceof Entry.Leased removed) {
      Set<Slot> slots = Objects.requireNonNull(byLease.get(removed.lease()));
      slots.remove(slot);
      if (slots.isEmpty()) {
        byLease.remove(removed.lease());
      }
    }
    if (now instanceof Entry.Leased added) {
      byLease.computeIfAbsent(added.lease(), first -> new TreeSet<>()).add(slot);
    }
  }

  public boolean isEmpty() {
    return byLease.isEmpty();
  }

  public int count(Key lease) {
    return byLease.getOrDefault(lease, Set.of()).size();
  }

  /** The keys that are attached to the lease, in byte order. */
  public List<Key> keys(Key lease) {
    Set<Slot> slots = byLease.get(lease);
    return slots == null ? List.of() : slots.stream().map(Slot::key).toList();
  }

  /** The first lease above this key that has keys, whether or not it exists; null for none. */
  public @Nullable Key leaseAfter(Key key) {
    return byLease.higherKey(key);
  }
}
