package io.quorate.core.store;

import io.quorate.core.data.Key;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The slots of a store, by key. One owner writes; any thread reads.
 *
 * <p>The map is striped, because the owner serves no request while it resizes a table. That would
 * take a large part of a second with millions of keys in one.
 */
final class SlotMap {
  private static final int STRIPE_BITS = 6;

  /**
   * Keys that differ only in their last bytes have similar hashes. These bits are ignored, so that
   * such keys stay together in the map, and loading a snapshot misses the CPU's caches less often.
   */
  private static final int NEIGHBOUR_BITS = 12;

  /** 2^32 divided by the golden ratio. The product's high bits depend on all bits of the hash. */
  private static final int MIX = 0x9e3779b9;

  private final List<ConcurrentHashMap<Slot, Slot>> stripes =
      Stream.generate(ConcurrentHashMap<Slot, Slot>::new).limit(1 << STRIPE_BITS).toList();

  @Nullable Slot get(Key key) {
    Slot wanted = new Slot(key);
    return stripeOf(wanted).get(wanted);
  }

  void add(Slot slot) {
    stripeOf(slot).put(slot, slot);
  }

  void remove(Slot slot) {
    stripeOf(slot).remove(slot);
  }

  private ConcurrentHashMap<Slot, Slot> stripeOf(Slot slot) {
    return stripes.get(
        ((slot.hashCode() >>> NEIGHBOUR_BITS) * MIX) >>> (Integer.SIZE - STRIPE_BITS));
  }
}
