package io.quorate.core.store;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Numbers the slots of a {@link KeyIndex} from 0 on, without gaps.
 *
 * <p>The index holds these numbers instead of references. At each collection, G1 scans the parts of
 * old objects that refer to new ones. References to new keys would be scattered over the whole
 * index, whereas they are adjacent here.
 */
final class SlotTable {
  private static final int PAGE_BITS = 10;
  private static final int PAGE_SLOTS = 1 << PAGE_BITS;

  /** Invariant: exactly the first {@link #size} places have a slot. */
  private final List<@Nullable Slot[]> pages = new ArrayList<>();

  private int size;

  int size() {
    return size;
  }

  Slot get(int number) {
    return Objects.requireNonNull(pages.get(number >>> PAGE_BITS)[number & (PAGE_SLOTS - 1)]);
  }

  /** Returns the slot's number. */
  int add(Slot slot) {
    if (size == pages.size() * PAGE_SLOTS) {
      pages.add(new Slot[PAGE_SLOTS]);
    }
    set(size, slot);
    return size++;
  }

  /** Removes the slot with this number. The last slot takes over the number. */
  void remove(int number) {
    size--;
    set(number, get(size));
    set(size, null);
    // One empty page stays, so that adding and removing one key allocates none.
    if (size <= (pages.size() - 2) * PAGE_SLOTS) {
      pages.remove(pages.size() - 1);
    }
  }

  private void set(int number, @Nullable Slot slot) {
    pages.get(number >>> PAGE_BITS)[number & (PAGE_SLOTS - 1)] = slot;
  }
}
