package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.ClientSlot;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Sequence;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * The receipt of the newest sequenced write in each {@link ClientSlot}, and a <em>horizon</em> that
 * stands for the dropped ones. Only the store's owner uses this class.
 *
 * <p>Invariant: every write that was added is <em>covered</em>. Either the receipt in its slot has
 * at least the write's number, time and version, or the horizon has at least its time and version.
 * This holds in whichever order receipts are added, so each node drops slots on its own, and tables
 * are merged by adding the {@link #copy} of one to the other.
 */
public final class ClientSlots {

  public static final int DEFAULT_LIMIT = 100_000;

  /** The approximate memory of a slot whose last write has a short key. */
  public static final int SLOT_BYTES = 360;

  /** How long a slot is kept after its last write, within the limit. */
  static final long KEPT_MILLIS = 3_600_000;

  /** How many expired slots one write examines, so that the event loop does not stall. */
  private static final int EXPIRED_PER_WRITE = 4;

  private static final Key HORIZON_KEY = new Key(new byte[] {(byte) 0xfe});

  /** The last mutation of a slot's newest write, without its value. */
  public static final class LastWrite {
    private final ClientSlot slot;
    private Key key;
    private long epoch;
    private long version;
    private Attributes attributes;

    /** The time by which the slot was queued. Writes leave it unchanged, to take constant time. */
    private long queuedMillis;

    private LastWrite(ClientSlot slot, Mutation mutation) {
      this.slot = slot;
      set(mutation);
      this.queuedMillis = timeMillis();
    }

    private void set(Mutation mutation) {
      key = mutation.key();
      epoch = mutation.epoch();
      version = mutation.version();
      attributes = mutation.attributes();
    }

    public long number() {
      return Objects.requireNonNull(attributes.sequence()).number();
    }

    public long timeMillis() {
      return Objects.requireNonNull(attributes.receipt()).appendedMillis();
    }

    /** How many further slots the memory of the results and digests is worth. */
    private int extraSlots() {
      return Objects.requireNonNull(attributes.receipt()).itemBytes() / SLOT_BYTES;
    }

    public Mutation toReceiptOnly() {
      return new Mutation(key, null, epoch, version, attributes).toReceiptOnly();
    }
  }

  private final Map<ClientSlot, LastWrite> bySlot = new HashMap<>();

  /** Invariant: the values of {@link #bySlot}. */
  private final PriorityQueue<LastWrite> oldestFirst =
      new PriorityQueue<>(Comparator.comparingLong(last -> last.queuedMillis));

  private int limit = DEFAULT_LIMIT;

  /** Counts towards the limit. Invariant: the sum of {@link LastWrite#extraSlots}. */
  private int extraSlots;

  /** The latest time of a dropped receipt. */
  private long horizonMillis = Long.MIN_VALUE;

  /** The highest version of a dropped receipt; 0 if none was dropped. */
  private long horizonVersion;

  /** Written by the owner. */
  private volatile int size;

  /** Written by the owner. */
  private volatile long evictions;

  /** Sets the maximum number of slots. Call it before any receipt is added. */
  public void setLimit(int slots) {
    limit = slots;
  }

  public int limit() {
    return limit;
  }

  /** Records the mutation's receipt, if it has a {@link Sequence}. */
  public void add(Mutation mutation) {
    Receipt receipt = mutation.attributes().receipt();
    if (receipt == null || !(receipt.id() instanceof Sequence sequence)) {
      return;
    }
    long timeMillis = receipt.appendedMillis();
    if (sequence.equals(Sequence.HORIZON)) {
      raiseHorizon(timeMillis, mutation.version());
      return;
    }
    LastWrite held = bySlot.get(sequence.slot());
    if (held == null) {
      var added = new LastWrite(sequence.slot(), mutation);
      bySlot.put(sequence.slot(), added);
      oldestFirst.add(added);
      extraSlots += added.extraSlots();
      size = bySlot.size();
    } else {
      merge(held, mutation, sequence.number(), timeMillis);
    }
    trim(timeMillis);
    Invariants.check(
        oldestFirst.size() == bySlot.size() && extraSlots >= 0, "each slot is queued and counted");
  }

  /**
   * Keeps the newer write. It covers the older one, unless a leader dropped the slot in between.
   */
  private void merge(LastWrite held, Mutation mutation, long number, long timeMillis) {
    if (mutation.version() > held.version) {
      if (held.number() > number || held.timeMillis() > timeMillis) {
        raiseHorizon(held.timeMillis(), held.version);
      }
      extraSlots -= held.extraSlots();
      held.set(mutation);
      extraSlots += held.extraSlots();
    } else if (number > held.number() || timeMillis > held.timeMillis()) {
      raiseHorizon(timeMillis, mutation.version());
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void trim(long nowMillis) {
    for (int i = 0; i < EXPIRED_PER_WRITE && isOldestQueuedBefore(nowMillis - KEPT_MILLIS); i++) {
      dropOrRequeueOldest();
    }
    if (bySlot.size() + extraSlots > limit) {
      evictions++;
    }
    while (bySlot.size() + extraSlots > limit) {
      dropOrRequeueOldest();
    }
  }

  private boolean isOldestQueuedBefore(long timeMillis) {
    return !oldestFirst.isEmpty() && oldestFirst.element().queuedMillis < timeMillis;
  }

  private void dropOrRequeueOldest() {
    LastWrite oldest = oldestFirst.remove();
    if (oldest.timeMillis() > oldest.queuedMillis) {
      oldest.queuedMillis = oldest.timeMillis();
      oldestFirst.add(oldest);
    } else {
      raiseHorizon(oldest.timeMillis(), oldest.version);
      bySlot.remove(oldest.slot);
      extraSlots -= oldest.extraSlots();
      size = bySlot.size();
    }
  }

  private void raiseHorizon(long timeMillis, long version) {
    horizonMillis = Math.max(horizonMillis, timeMillis);
    horizonVersion = Math.max(horizonVersion, version);
  }

  /** The slot's newest write, valid until the next {@link #add}; null if none is known. */
  public @Nullable LastWrite find(ClientSlot slot) {
    return bySlot.get(slot);
  }

  /** A write with this time or an earlier one may have been applied without a receipt here. */
  public long horizonMillis() {
    return horizonMillis;
  }

  /** The receipt-only mutations that cover all writes above this version. */
  public List<Mutation> copy(long sinceVersion) {
    List<Mutation> receipts = new ArrayList<>();
    if (horizonVersion > sinceVersion) {
      var horizon = new Receipt(Sequence.HORIZON, new Receipt.Fingerprint(0, 0), 0, horizonMillis);
      receipts.add(
          new Mutation(
              HORIZON_KEY, null, 1, horizonVersion, new Attributes(0, 0, false, 0, horizon, true)));
    }
    for (LastWrite last : oldestFirst) {
      if (last.version > sinceVersion) {
        receipts.add(last.toReceiptOnly());
      }
    }
    return receipts;
  }

  /** Forgets everything, because the store's data is replaced. */
  public void clear() {
    bySlot.clear();
    oldestFirst.clear();
    size = 0;
    extraSlots = 0;
    horizonMillis = Long.MIN_VALUE;
    horizonVersion = 0;
  }

  /** Whether the store's data includes a sequenced write. */
  public boolean isInUse() {
    return !bySlot.isEmpty() || horizonVersion > 0;
  }

  /** The number of slots. Any thread may read it. */
  public int size() {
    return size;
  }

  /** Approximate memory of the slots alone. */
  long sizeBytes() {
    return (long) (size + extraSlots) * SLOT_BYTES;
  }

  /** The heap of the slots, and of two {@linkplain #copy copies} for snapshots. */
  long heapBytes() {
    return heapBytes(size + extraSlots);
  }

  static long heapBytes(long slots) {
    return 2 * slots * SLOT_BYTES;
  }

  /** How many slots were dropped because of the limit. Any thread may read it. */
  public long evictions() {
    return evictions;
  }
}
