package io.quorate.audit;

import io.quorate.access.Client;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Remembers which client has last set the time to live of each key. The table is a set-associative
 * cache, so it has a fixed size, and a write allocates nothing. It holds no keys: a revision
 * identifies a write, so a collision can lose a holder, but never names a wrong one. Owned by the
 * core's event loop.
 */
public final class Holders {
  /**
   * The last write that has set a key's time to live.
   *
   * @param writtenNanos a {@link System#nanoTime}
   * @param sinceNanos when the holder acquired the key, or when this leader first saw it held
   * @param sawAcquisition whether {@code sinceNanos} is the acquisition itself
   */
  public record Holder(Client client, long writtenNanos, long sinceNanos, boolean sawAcquisition) {}

  /** What a write says about how long its key has been held. */
  enum Tenure {
    /** The write creates the key. */
    BEGINS,
    /** The write renews the time to live, and keeps the value. */
    CONTINUES,
    /** The write sets a value. Only the same client's write counts as a renewal. */
    UNKNOWN
  }

  private static final int SLOT_BYTES = 64 + Client.HEAP_BYTES;
  private static final int SLOTS_PER_SET = 8;

  /**
   * Writes without a condition use only this many slots of a set, and the others use the rest.
   * Locks and renewals have a condition, so the writes of a cache cannot evict their holders.
   */
  private static final int UNCONDITIONAL_SLOTS = 2;

  /** Spreads the hash codes of similar keys. */
  private static final int MULTIPLIER = 0x9e3779b9;

  private static final class Slot {
    /** Null while the slot is free. */
    @Nullable Client client;

    long epoch;
    long version;
    long writtenNanos;
    long sinceNanos;
    boolean sawAcquisition;

    boolean isAt(Revision revision) {
      return epoch == revision.epoch() && version == revision.version();
    }
  }

  private final int sets;

  /** Empty until the first write with a time to live. */
  private Slot[] slots = {};

  /** The hash of each slot's key. It is kept apart, so that a search reads only one cache line. */
  private int[] keyHashes = {};

  public Holders(long maxBytes) {
    this.sets = (int) Math.max(1, maxBytes / SLOT_BYTES / SLOTS_PER_SET);
  }

  void put(Mutation mutation, Client client, boolean conditional, Tenure tenure, long nowNanos) {
    if (slots.length == 0) {
      slots = new Slot[sets * SLOTS_PER_SET];
      Arrays.setAll(slots, index -> new Slot());
      keyHashes = new int[slots.length];
    }
    int hash = hash(mutation.key());
    Slot before = slotOf(hash);
    long sinceNanos = nowNanos;
    boolean sawAcquisition = tenure == Tenure.BEGINS;
    // In another epoch, the key may have changed hands without this node's knowledge.
    if (before != null && before.epoch == mutation.epoch()) {
      boolean sameClient = tenure == Tenure.UNKNOWN && client.equals(before.client);
      if (tenure == Tenure.CONTINUES || sameClient) {
        sinceNanos = before.sinceNanos;
        sawAcquisition = before.sawAcquisition;
      }
    }
    free(hash);
    int first = firstSlot(hash);
    int index =
        conditional
            ? freeOrOldest(first + UNCONDITIONAL_SLOTS, first + SLOTS_PER_SET)
            : freeOrOldest(first, first + UNCONDITIONAL_SLOTS);
    keyHashes[index] = hash;
    Slot slot = slots[index];
    slot.client = client;
    slot.epoch = mutation.epoch();
    slot.version = mutation.version();
    slot.writtenNanos = nowNanos;
    slot.sinceNanos = sinceNanos;
    slot.sawAcquisition = sawAcquisition;
  }

  /**
   * Passes the holder of a revision on to a mutation that keeps its time to live. An unknown holder
   * stays unknown: a slot of another revision may predate another leader's writes.
   *
   * @param firstVersion of the mutation's write. A list may add to a key several times, each time
   *     relative to the revision before the list
   */
  void keep(Mutation mutation, Revision from, long firstVersion) {
    Slot slot = slots.length == 0 ? null : slotOf(hash(mutation.key()));
    if (slot == null) {
      return;
    }
    boolean keptByThisWrite = slot.epoch == mutation.epoch() && slot.version >= firstVersion;
    if (slot.isAt(from) || keptByThisWrite) {
      slot.epoch = mutation.epoch();
      slot.version = mutation.version();
    }
  }

  void remove(Key key) {
    if (slots.length > 0) {
      free(hash(key));
    }
  }

  /** Returns who holds this revision of the key; null if that is not known. */
  public @Nullable Holder find(Key key, Revision revision) {
    Slot slot = slots.length == 0 ? null : slotOf(hash(key));
    if (slot == null || !slot.isAt(revision)) {
      return null;
    }
    return new Holder(
        Objects.requireNonNull(slot.client),
        slot.writtenNanos,
        slot.sinceNanos,
        slot.sawAcquisition);
  }

  private void free(int hash) {
    Slot slot = slotOf(hash);
    if (slot != null) {
      slot.client = null;
    }
  }

  private @Nullable Slot slotOf(int hash) {
    int first = firstSlot(hash);
    for (int i = first; i < first + SLOTS_PER_SET; i++) {
      if (keyHashes[i] == hash && slots[i].client != null) {
        return slots[i];
      }
    }
    return null;
  }

  private int freeOrOldest(int from, int to) {
    int oldest = from;
    for (int i = from; i < to; i++) {
      if (slots[i].client == null) {
        return i;
      }
      if (slots[i].writtenNanos - slots[oldest].writtenNanos < 0) {
        oldest = i;
      }
    }
    return oldest;
  }

  /** Not {@link Key#hashCode}, which is the same for keys as ordinary as "Aa" and "BB". */
  private static int hash(Key key) {
    int hash = 0;
    for (byte next : key.bytes()) {
      hash = (hash + next) * MULTIPLIER;
    }
    return hash;
  }

  private int firstSlot(int hash) {
    return (int) ((Integer.toUnsignedLong(hash) * sets) >>> Integer.SIZE) * SLOTS_PER_SET;
  }
}
