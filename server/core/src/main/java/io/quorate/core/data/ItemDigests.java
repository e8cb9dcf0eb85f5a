package io.quorate.core.data;

import java.util.Arrays;

/**
 * A digest of each item of a list. A retry may withdraw any items, so one digest of the whole list
 * cannot show whether the remaining items are the original's. Without that proof, a reused
 * idempotency key would confirm writes that never happened. Immutable.
 */
public final class ItemDigests {

  /** The digest of a withdrawn item, and of no other. */
  public static final int WITHDRAWN = 0;

  /** The scope of a sender that may access every key, and of no other. */
  public static final int ALL_KEYS = 0;

  /** This object and the header of its array. */
  private static final int BYTES = 40;

  private final int scope;
  private final int[] items;

  /**
   * @param scope a digest of the key prefix to which the sender is restricted
   * @param items is not copied
   */
  public ItemDigests(int scope, int[] items) {
    this.scope = scope;
    this.items = items;
  }

  public int scope() {
    return scope;
  }

  public int size() {
    return items.length;
  }

  int get(int item) {
    return items[item];
  }

  public boolean withdrawsAny() {
    return Arrays.stream(items).anyMatch(item -> item == WITHDRAWN);
  }

  /**
   * Whether these are the original's items, except for withdrawn ones. The response to a retry has
   * the sums of withdrawn items too, so its sender must have access to all that the original's had.
   */
  public boolean repeats(ItemDigests original) {
    if (items.length != original.items.length || (scope != ALL_KEYS && scope != original.scope)) {
      return false;
    }
    for (int i = 0; i < items.length; i++) {
      if (items[i] != WITHDRAWN && items[i] != original.items[i]) {
        return false;
      }
    }
    return true;
  }

  int heapBytes() {
    return BYTES + Integer.BYTES * items.length;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ItemDigests digests
        && scope == digests.scope
        && Arrays.equals(items, digests.items);
  }

  @Override
  public int hashCode() {
    return 31 * scope + Arrays.hashCode(items);
  }

  @Override
  public String toString() {
    return "digests of " + Plural.of(items.length, "item");
  }
}
