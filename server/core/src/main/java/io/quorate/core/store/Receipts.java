package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Invariants;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The receipts of writes with an opaque idempotency key, as {@link Attributes#receiptOnly
 * receipt-only} mutations. A receipt is kept until it is explicitly removed, whatever happens to
 * its key. Only the store's owner uses this class.
 */
public final class Receipts {

  /**
   * The memory of a receipt, excluding the bytes of its id and key: mutation, attributes, receipt
   * and payload 152, id and key 96, entries in the two maps 112.
   */
  private static final int OVERHEAD_BYTES = 360;

  /**
   * A receipt's position in the order of writes. The revision alone is not unique: without disks,
   * two leaders can use the same epoch, and a snapshot from one can replace the state of the other.
   */
  private record Position(long epoch, long version, String id) {
    static final Comparator<Position> ORDER =
        Comparator.comparingLong(Position::epoch)
            .thenComparingLong(Position::version)
            .thenComparing(Position::id);

    Position(Mutation mutation, Receipt receipt) {
      this(mutation.epoch(), mutation.version(), receipt.id().toString());
    }
  }

  private final Map<RequestId, Mutation> byId = new HashMap<>();

  /** Approximate memory of all receipts. Written by the owner. */
  private volatile long sizeBytes;

  /** The size of all receipts in a snapshot. */
  private long encodedBytes;

  /** Invariant: the same receipts as in {@link #byId}. */
  private final TreeMap<Position, Mutation> oldestFirst = new TreeMap<>(Position.ORDER);

  /** Keeps the mutation's receipt, if it has one, unless a newer one with the same id is held. */
  public void add(Mutation mutation) {
    Receipt receipt = mutation.attributes().receipt();
    if (receipt == null) {
      return;
    }
    Mutation held = find(receipt.id());
    if (held == null || held.revision().compareTo(mutation.revision()) < 0) {
      put(mutation);
    }
  }

  /** As {@link #add}, but always replaces a receipt with the same id. */
  public void put(Mutation mutation) {
    Receipt receipt = mutation.attributes().receipt();
    if (receipt == null) {
      return;
    }
    Mutation kept = mutation.attributes().receiptOnly() ? mutation : mutation.toReceiptOnly();
    Mutation held = byId.put(receipt.id(), kept);
    if (held != null) {
      oldestFirst.remove(new Position(held, receipt));
      count(held, -1);
    }
    oldestFirst.put(new Position(kept, receipt), kept);
    count(kept, 1);
    Invariants.check(byId.size() == oldestFirst.size(), "both maps have the same receipts");
  }

  /** The last mutation of the write with this id; null if none is known. */
  public @Nullable Mutation find(RequestId id) {
    return byId.get(id);
  }

  /** The receipt of the oldest write; null if there is none. */
  public @Nullable Mutation oldest() {
    return oldestFirst.isEmpty() ? null : oldestFirst.firstEntry().getValue();
  }

  /** Forgets the receipts of writes at or below this version. */
  public void forgetThrough(long version) {
    Mutation oldest = oldest();
    while (oldest != null && oldest.version() <= version) {
      remove(oldest);
      oldest = oldest();
    }
  }

  /** Forgets the receipts of writes above this version. */
  public void forgetAbove(long version) {
    all().stream().filter(kept -> kept.version() > version).forEach(this::remove);
  }

  private void remove(Mutation kept) {
    Receipt receipt = kept.attributes().receipt();
    if (receipt != null) {
      oldestFirst.remove(new Position(kept, receipt));
      byId.remove(receipt.id());
      count(kept, -1);
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void count(Mutation kept, int change) {
    Receipt receipt = Objects.requireNonNull(kept.attributes().receipt());
    sizeBytes += change * sizeBytes(receipt.id(), kept.key(), receipt.itemBytes());
    encodedBytes += (long) change * MutationCodec.sizeBytes(kept);
    Invariants.check(!byId.isEmpty() || sizeBytes == 0, "without receipts, none is counted");
  }

  /**
   * The approximate memory of a receipt.
   *
   * @param key of the write's last mutation
   */
  public static long sizeBytes(RequestId id, Key key, int itemBytes) {
    return (long) OVERHEAD_BYTES + id.toString().length() + key.bytes().length + itemBytes;
  }

  /** Approximate memory of all receipts. Any thread may read it. */
  public long sizeBytes() {
    return sizeBytes;
  }

  long encodedBytes() {
    return encodedBytes;
  }

  /** Forgets all receipts except those with these ids. */
  public void retain(Set<RequestId> ids) {
    for (Mutation kept : all()) {
      Receipt receipt = kept.attributes().receipt();
      if (receipt != null && !ids.contains(receipt.id())) {
        remove(kept);
      }
    }
  }

  /** A copy of all receipts, oldest first. */
  public List<Mutation> all() {
    return List.copyOf(oldestFirst.values());
  }

  public int size() {
    return byId.size();
  }
}
