package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The versioned values of one node. One owner writes; any thread reads.
 *
 * <p>The newest version wins: even if mutations are applied late, twice or out of order, an entry
 * is only ever replaced by a newer one.
 */
public final class Store {

  /**
   * The memory of an entry, excluding the bytes of its key and value, on a JVM with compressed
   * pointers, object headers of 12 bytes and objects padded to multiples of 8:
   *
   * <pre>
   *   32  node of the map           32  {@link Slot}
   *    8  share of the map's table  16  header of the slot's array
   *    8  share of the index         4  padding of that array, on average
   * </pre>
   *
   * A tombstone or a large value takes about 50 bytes more. These are not counted, so that a delete
   * never makes the store grow. The number of tombstones has its own limit.
   */
  private static final long ENTRY_OVERHEAD_BYTES = 100;

  /** The index's part of {@link #ENTRY_OVERHEAD_BYTES}, on which the store's limit depends. */
  private static final long COUNTED_INDEX_BYTES = 8;

  /** The rest of a key's share of the index. */
  private static final long UNCOUNTED_BYTES_PER_KEY = KeyIndex.BYTES_PER_KEY - COUNTED_INDEX_BYTES;

  /** There are too few shorter keys to affect the heap. */
  private static final long SHORT_KEY_BYTES = 3;

  /** The additional memory of an expiring entry: up to 16 in the slot, 64 in {@link Expiries}. */
  private static final long EXPIRY_OVERHEAD_BYTES = 80;

  /**
   * The additional memory of a leased entry, excluding the bytes of the lease's key: 96 because it
   * is not packed, and up to 144 in the {@link LeaseIndex}.
   */
  private static final long LEASE_OVERHEAD_BYTES = 240;

  /** The additional memory of an entry with a grace period, which is not packed. */
  private static final long GRACE_OVERHEAD_BYTES = 100;

  /** What a tombstone takes beyond {@link #ENTRY_OVERHEAD_BYTES}. */
  public static final int TOMBSTONE_OVERHEAD_BYTES = 50;

  private final SlotMap slots = new SlotMap();

  /**
   * The keys in order. Invariant between two calls by the owner: exactly the keys of {@link
   * #slots}.
   */
  private final KeyIndex index = new KeyIndex();

  private final SpareArrays spares = new SpareArrays(this::contentBytes);
  private final ChangedKeys changes = new ChangedKeys();

  /** When values expire. Only the owner uses it. */
  private final Expiries expiries = new Expiries();

  private final LeaseIndex leases = new LeaseIndex();

  /** The tombstones in the order they were applied. Only the owner uses it. */
  private final Tombstones tombstoneList = new Tombstones();

  /** The receipts of opaque idempotency keys. Only the owner uses them. */
  private final Receipts receipts = new Receipts();

  private final ClientSlots clientSlots = new ClientSlots();

  /**
   * Incremented to make all keys of a batch visible, or confirmed, at once. Written by the owner.
   */
  private volatile long generation;

  /** The epoch of the newest entry. Only the owner uses it. */
  private Entry.Epoch epoch = new Entry.Epoch(0);

  /** The copies that are being read. Only the owner uses it. */
  private List<StoreCopy> copies = List.of();

  /** The epoch in which this node leads; 0 if it does not. Written by the owner. */
  private volatile long servingEpoch;

  /**
   * Whether a snapshot is being installed in place, key by key, so that part of a batch may be
   * visible. Written by the owner, before the first key is put and after the last.
   */
  private volatile boolean partial;

  /** Only the owner uses it. */
  private long timesPartial;

  /** Approximate memory of all entries. Written by the owner. */
  private volatile long sizeBytes;

  /** The size of all entries in a snapshot. Only the owner uses it. */
  private long encodedBytes;

  /**
   * How far the cluster time, by which values expire, is ahead of the machine's wall clock. Written
   * by the owner.
   */
  private volatile long clockOffsetMillis;

  /** Decides when values with a grace period expire. Written by the owner while it leads. */
  private volatile OutageHistory outages = OutageHistory.UNKNOWN;

  /** The store reflects every confirmed write through this one. Written by the owner. */
  private volatile Revision confirmedThrough = Revision.NONE;

  /**
   * Invariant: at least the revision of each delete of which no tombstone is left. Written by the
   * owner before the entry goes, so a reader that finds no entry also finds this bound.
   */
  private volatile Revision droppedThrough = Revision.NONE;

  /** Number of entries with a value. Written by the owner. */
  private volatile long keys;

  /** Number of tombstones. Written by the owner. */
  private volatile long tombstones;

  /** Their part of {@link #sizeBytes}. Only the owner uses it. */
  private long tombstoneBytes;

  private final HeapRegions regions;

  public Store(HeapRegions regions) {
    this.regions = regions;
  }

  /**
   * The newest entry that this node holds of the key, possibly a tombstone; null if it holds none.
   */
  public @Nullable Entry newest(Key key) {
    return resolve(entryIn(slots.get(key)));
  }

  /** The version of {@link #newest}, without copying it; 0 for none. Only the owner calls it. */
  public long newestVersion(Key key) {
    Slot slot = slots.get(key);
    return slot == null ? 0 : slot.version();
  }

  private static @Nullable Entry entryIn(@Nullable Slot slot) {
    return slot == null ? null : slot.read();
  }

  /** Resolves a placeholder to the entry that is visible now. */
  private @Nullable Entry resolve(@Nullable Entry found) {
    return found instanceof Entry.Placeholder inBatch ? inBatch.at(generation) : found;
  }

  /**
   * If this number is the same before and after a read, no batch came in between, and the store
   * neither became nor ceased to be {@linkplain #isPartial partial}. Single writes may have come.
   */
  public long generation() {
    return generation;
  }

  /**
   * The newest entry of the key that reached its quorum or was inherited from an earlier epoch.
   * Meaningful only on a leader that serves.
   */
  public @Nullable Entry confirmed(Key key) {
    Entry entry = newest(key);
    return entry == null ? null : confirmed(entry);
  }

  private @Nullable Entry confirmed(Entry entry) {
    return entry.epoch() < servingEpoch ? entry : resolve(entry.confirmed());
  }

  /** Whether data read just before may belong to an incomplete snapshot. Call it after reading. */
  public boolean isPartial() {
    return partial;
  }

  /** How often the store has become partial. Only the owner may call this method. */
  public long timesPartial() {
    return timesPartial;
  }

  public void setPartial(boolean now) {
    if (now && !partial) {
      timesPartial++;
    }
    if (partial != now) {
      nextGeneration();
      partial = now;
      nextGeneration();
    }
  }

  /** Marks the entries of earlier epochs as confirmed; 0 when this node stops leading. */
  public void setLeaderEpoch(long leadingEpoch) {
    servingEpoch = leadingEpoch;
  }

  /**
   * All entries in the order of their keys, including tombstones. Weakly consistent: safe while the
   * owner writes.
   */
  public Iterable<Map.Entry<Key, Entry>> entries() {
    return () -> index.iterator(slot -> Map.entry(slot.key(), slot.read()));
  }

  /** Approximate memory of all entries and receipts. */
  public long sizeBytes() {
    return sizeBytes + receipts.sizeBytes();
  }

  /**
   * The size of the entries and receipts in a snapshot. A client slot counts with its larger size
   * in memory. Only the owner may call this method.
   */
  public long encodedBytes() {
    return encodedBytes + receipts.encodedBytes() + clientSlots.sizeBytes();
  }

  /** The size of the entries without their fixed overhead. */
  private long contentBytes() {
    return sizeBytes - ENTRY_OVERHEAD_BYTES * (keys + tombstones);
  }

  /**
   * The heap of the store, including what {@link #sizeBytes()} does not count, and what a snapshot
   * needs for each client slot. Only the owner may call this method.
   */
  public long heapBytes() {
    return sizeBytes()
        + spares.sizeBytes()
        + TOMBSTONE_OVERHEAD_BYTES * tombstones
        + UNCOUNTED_BYTES_PER_KEY * (keys + tombstones)
        + clientSlots.heapBytes();
  }

  /** Whether a reader of a value of this length gets the store's own array, and not a copy. */
  public static boolean sharesValueOf(int length) {
    return length > Slot.MAX_PACKED_BYTES;
  }

  /** The largest {@link #heapBytes} of a leader's store with these limits, and few tombstones. */
  public static long maxHeapBytes(long limitBytes, int clientSlots) {
    // More keys add more to the index than they take from the spare arrays.
    long maxKeys = limitBytes / (ENTRY_OVERHEAD_BYTES + SHORT_KEY_BYTES);
    return limitBytes
        + ReceiptReserve.bytesFor(limitBytes)
        + maxKeys * SHORT_KEY_BYTES / SpareArrays.CONTENT_DIVISOR
        + maxKeys * UNCOUNTED_BYTES_PER_KEY
        + ClientSlots.heapBytes(clientSlots);
  }

  /**
   * An upper bound of the growth through this many entries with this many bytes of keys, values and
   * leases.
   */
  public static long maxGrowthBytes(int entries, long bytes) {
    return 2 * (bytes + entries * (ENTRY_OVERHEAD_BYTES + LEASE_OVERHEAD_BYTES));
  }

  /** Approximate growth of the store if the key gets this value; negative if it shrinks. */
  public long growthBytes(Key key, int valueBytes, boolean expires) {
    Entry held = entryIn(slots.get(key));
    return sizeBytes(key, valueBytes, expires) - (held == null ? 0 : sizeBytes(key, held));
  }

  /**
   * Approximate growth of the store through these mutations; only the last one of each key counts.
   * Receipts are excluded, because they have a {@link ReceiptReserve}.
   */
  public long growthBytes(List<Mutation> mutations) {
    Map<Key, Mutation> last = new HashMap<>();
    for (Mutation mutation : mutations) {
      if (!mutation.attributes().receiptOnly()) {
        last.put(mutation.key(), mutation);
      }
    }
    long bytes = 0;
    for (Mutation mutation : last.values()) {
      byte[] value = mutation.value();
      bytes +=
          growthBytes(
                  mutation.key(),
                  value == null ? 0 : value.length,
                  mutation.attributes().expiresAtMillis() != 0)
              + leaseBytes(mutation.attributes().lease())
              + graceBytes(mutation.attributes().graceMillis());
    }
    return bytes;
  }

  /** Approximate memory of these mutations if the store held none of their keys. */
  public long sizeBytes(List<Mutation> mutations) {
    long bytes = 0;
    for (Mutation mutation : mutations) {
      byte[] value = mutation.value();
      boolean expires = mutation.attributes().expiresAtMillis() != 0;
      bytes += sizeBytes(mutation.key(), value == null ? 0 : value.length, expires);
      bytes += leaseBytes(mutation.attributes().lease());
      bytes += graceBytes(mutation.attributes().graceMillis());
    }
    return bytes;
  }

  /** What this entry adds to {@link #sizeBytes()}. Any thread may call. */
  public long sizeBytes(Key key, Entry entry) {
    byte[] value = entry.value();
    return sizeBytes(key, value == null ? 0 : value.length, entry.expiresAtMillis() != 0)
        + leaseBytes(entry.lease())
        + graceBytes(entry.graceMillis());
  }

  /** The additional memory of a value with this lease; 0 for none. */
  public static long leaseBytes(@Nullable Key lease) {
    return lease == null ? 0 : LEASE_OVERHEAD_BYTES + lease.bytes().length;
  }

  /** The additional memory of a value with this grace period; 0 for none. */
  public static long graceBytes(long graceMillis) {
    return graceMillis == 0 ? 0 : GRACE_OVERHEAD_BYTES;
  }

  private long sizeBytes(Key key, int valueBytes, boolean expires) {
    if (key.isInternal()) {
      return 0; // a full store must accept a delete by prefix that finds nothing
    }
    return ENTRY_OVERHEAD_BYTES
        + key.bytes().length
        + regions.footprint(valueBytes)
        + (expires ? EXPIRY_OVERHEAD_BYTES : 0);
  }

  /** Converts an expiry time to the machine's current wall clock. */
  public long wallMillis(long expiresAtMillis) {
    return expiresAtMillis - clockOffsetMillis;
  }

  /** The same mutation, with its expiry time converted to the machine's current wall clock. */
  public Mutation inWallTime(Mutation mutation) {
    return mutation.withExpiryShifted(-clockOffsetMillis);
  }

  long clockOffsetMillis() {
    return clockOffsetMillis;
  }

  public void setClockOffset(long millis) {
    clockOffsetMillis = millis;
  }

  /** A revision from which a watch continues without a gap. Call it before reading the keys. */
  public Revision confirmedThrough() {
    return confirmedThrough;
  }

  public void setConfirmedThrough(Revision revision) {
    confirmedThrough = revision;
  }

  /**
   * A revision from which on no node shows an earlier value of a key that was just found absent.
   *
   * @param tombstone what the read has found; null for no entry
   */
  public Revision absentAt(@Nullable Entry tombstone) {
    return tombstone == null ? droppedThrough : tombstone.revision();
  }

  /** Announces that deletes through this version of the node's epoch may lack their tombstones. */
  public void markDropped(long nodeEpoch, long version) {
    if (nodeEpoch != droppedThrough.epoch() || version > droppedThrough.version()) {
      droppedThrough = new Revision(nodeEpoch, version);
    }
  }

  /** How many keys have a value. */
  public long keys() {
    return keys;
  }

  public long tombstones() {
    return tombstones;
  }

  /** The part of {@link #sizeBytes()} that tombstones take. Only the owner may call this. */
  public long tombstoneBytes() {
    return tombstoneBytes;
  }

  /**
   * A point-in-time copy of all entries, for another thread to read. Only the owner may call this
   * method.
   *
   * @param limitBytes the maximum bytes of entries that may change while the copy is read
   */
  public StoreCopy copy(long limitBytes) {
    StoreCopy begun = new StoreCopy(this, limitBytes);
    List<StoreCopy> all = new ArrayList<>(copies);
    all.add(begun);
    copies = List.copyOf(all);
    return begun;
  }

  /** The heap that the copies retain. Only the owner may call this method. */
  public long copiedBytes() {
    long bytes = 0;
    for (int i = 0; i < copies.size(); i++) {
      bytes += copies.get(i).heapBytes();
    }
    return bytes;
  }

  /**
   * Lets copies overflow until the others fit into this much heap, first those whose readers have
   * stalled longest. Only the owner may call this method, at regular intervals.
   */
  public void limitCopies(long maxBytes) {
    for (int i = 0; i < copies.size(); i++) {
      copies.get(i).sampleProgress();
    }
    while (copiedBytes() > maxBytes) {
      copies.stream()
          .filter(copy -> copy.heapBytes() > 0)
          .max(Comparator.comparingLong(StoreCopy::stalledSamples))
          .orElseThrow()
          .overflow();
    }
  }

  /** Releases a copy that is no longer read. Only the owner may call this method. */
  public void releaseCopy(StoreCopy released) {
    copies = copies.stream().filter(copy -> copy != released).toList();
  }

  /**
   * Applies a mutation if it is newer than its key's entry.
   *
   * @return whether it was applied; if not, this mutation or a newer one is already there
   */
  public boolean apply(Mutation mutation) {
    Slot slot = slots.get(mutation.key());
    if (slot != null && copies.isEmpty() && slot.isPlainUpdate(mutation)) {
      // No size or index changes, so the old value need not be copied out of the slot.
      slot.store(entryOf(mutation), spares);
      changes.record(mutation.key());
      return true;
    }
    Entry held = entryIn(slot);
    if (held != null && !held.isOlderThan(mutation)) {
      return false;
    }
    Entry entry = entryOf(mutation);
    replace(mutation.key(), slot, held, entry, entry).store(entry, spares);
    return true;
  }

  /**
   * Atomically applies a batch of mutations with distinct keys, except those whose key has a newer
   * entry.
   *
   * @return the applied mutations
   */
  public List<Mutation> applyBatch(List<Mutation> write) {
    List<Mutation> newer = new ArrayList<>(write.size());
    List<Staged> staged = new ArrayList<>(write.size());
    for (Mutation mutation : write) {
      Slot slot = slots.get(mutation.key());
      Entry held = entryIn(slot);
      if (held instanceof Entry.Placeholder repeated) {
        // Only a malformed batch repeats a key. The indexes list the entry, not its placeholder.
        held = repeated.at(generation + 1);
      }
      if (held == null || held.isOlderThan(mutation)) {
        newer.add(mutation);
        staged.add(stage(mutation.key(), slot, held, entryOf(mutation)));
      }
    }
    reveal(newer);
    staged.forEach(each -> each.slot().store(each.entry(), spares));
    return newer;
  }

  /** An entry of a batch, which readers see from the next generation on. */
  private record Staged(Slot slot, Entry entry) {}

  private Staged stage(Key key, @Nullable Slot slot, @Nullable Entry held, Entry entry) {
    Entry placeholder = new Entry.Placeholder(entry, held, generation + 1);
    return new Staged(replace(key, slot, held, entry, placeholder), entry);
  }

  /** Stores the mutation, even if its key has a newer entry. */
  public void put(Mutation mutation) {
    Slot slot = slots.get(mutation.key());
    Entry entry = entryOf(mutation);
    replace(mutation.key(), slot, entryIn(slot), entry, entry).store(entry, spares);
  }

  /**
   * Applies a mutation that is newer than all others, and keeps the newest confirmed entry of its
   * key.
   */
  public void putUnconfirmed(Mutation mutation) {
    Slot slot = slots.get(mutation.key());
    Entry held = entryIn(slot);
    Entry entry = unconfirmed(mutation, held);
    replace(mutation.key(), slot, held, entry, entry);
  }

  /** As {@link #putUnconfirmed(Mutation)}, atomically for a batch with distinct keys. */
  public UnconfirmedBatch putUnconfirmed(List<Mutation> write) {
    List<Staged> staged = new ArrayList<>(write.size());
    for (Mutation mutation : write) {
      Slot slot = slots.get(mutation.key());
      Entry held = entryIn(slot);
      staged.add(stage(mutation.key(), slot, held, unconfirmed(mutation, held)));
    }
    reveal(write);
    staged.forEach(each -> each.slot().hold(each.entry()));
    return new UnconfirmedBatch(write, staged.stream().map(Staged::slot).toList());
  }

  private Entry unconfirmed(Mutation mutation, @Nullable Entry held) {
    Entry unconfirmed = entryOf(mutation);
    unconfirmed.setConfirmed(held == null ? null : confirmed(held));
    return unconfirmed;
  }

  /** Makes an appended mutation visible to confirmed reads, unless they already see a newer one. */
  public void confirm(Mutation mutation) {
    Slot slot = slots.get(mutation.key());
    if (slot != null && confirm(slot, mutation, false)) {
      changes.record(mutation.key());
      settle(slot);
    }
  }

  /** As {@link #confirm(Mutation)}, atomically for a batch. */
  public void confirmBatch(UnconfirmedBatch batch) {
    List<Mutation> write = batch.mutations;
    List<Slot> changed = new ArrayList<>(write.size());
    for (int at = 0; at < write.size(); at++) {
      Mutation mutation = write.get(at);
      Slot known = batch.slots.get(at);
      Slot slot = known.isRemoved() ? slots.get(mutation.key()) : known;
      if (slot != null && confirm(slot, mutation, true)) {
        changed.add(slot);
      }
    }
    reveal(write);
    for (Slot slot : changed) {
      Entry held = slot.read();
      held.setConfirmed(resolve(held.confirmed()));
      settle(slot);
    }
  }

  /** Returns whether the slot's confirmed entry has changed. */
  private boolean confirm(Slot slot, Mutation mutation, boolean inBatch) {
    Entry held = slot.read();
    Entry confirmed = confirmed(held);
    if (confirmed == null || confirmed.isOlderThan(mutation)) {
      Entry visible = held.is(mutation) ? held : entryOf(mutation);
      held.setConfirmed(
          inBatch ? new Entry.Placeholder(visible, confirmed, generation + 1) : visible);
      slot.hold(held);
      return true;
    }
    return false;
  }

  /** Packs the slot's entry if it is confirmed, and so has no other one behind it. */
  private void settle(Slot slot) {
    Entry held = slot.read();
    if (held.isConfirmed()) {
      slot.store(held, spares);
    }
  }

  /** Makes the entries of a batch visible, which were prepared for the next generation. */
  private void reveal(List<Mutation> batch) {
    changes.beginBatch();
    nextGeneration();
    changes.endBatch(batch);
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void nextGeneration() {
    generation++;
  }

  /** Removes everything. */
  public void clear() {
    for (Map.Entry<Key, Entry> held : entries()) {
      remove(held.getKey(), held.getValue().epoch(), held.getValue().version());
    }
    receipts.retain(Set.of());
    clientSlots.clear();
  }

  /** Removes the key if the store holds exactly this version of it. */
  public void remove(Key key, long epoch, long version) {
    Slot slot = slots.get(key);
    if (slot == null) {
      return;
    }
    Entry held = slot.read();
    if (held.epoch() == epoch && held.version() == version) {
      for (StoreCopy copy : copies) {
        copy.removing(key, held);
      }
      slots.remove(slot);
      index.remove(slot);
      slot.onRemoved();
      changes.record(key);
      expiries.replaced(slot, held, null);
      leases.replaced(slot, held, null);
      tombstoneList.replaced(slot, held, null);
      count(key, held, -1);
    }
  }

  /**
   * The keys held now, and perhaps some added later, in order. Read the entry of each key when the
   * iterator reaches it.
   */
  public Iterator<Key> keyIterator() {
    return index.iterator(Slot::key);
  }

  /**
   * The keys whose entry has at most this version. Any earlier result becomes invalid. Only the
   * owner may call this method.
   */
  public MarkedKeys keysThrough(long version) {
    index
        .iterator(slot -> slot)
        .forEachRemaining(slot -> slot.setMarked(slot.version() <= version));
    return new MarkedKeys(slots::get, index.iterator(slot -> slot));
  }

  /**
   * Visits the keys at or after a bound, including deleted ones, in byte order until the visitor
   * returns false. Keys that are added or removed meanwhile may be missed. Any thread may call this
   * method.
   */
  public void walk(Key from, Predicate<Key> visitor) {
    index.walk(from, visitor);
  }

  /** How many keys {@link #walk} would visit below a bound. Any thread may call this method. */
  long count(Key from, Key below) {
    return index.count(from, below);
  }

  /** As {@link #walk}, for the keys below a bound in descending order. */
  void walkDown(Key below, Predicate<Key> visitor) {
    index.walkDown(below, visitor);
  }

  ChangedKeys changes() {
    return changes;
  }

  private Entry entryOf(Mutation mutation) {
    if (epoch.number() != mutation.epoch()) {
      epoch = new Entry.Epoch(mutation.epoch());
    }
    return Entry.of(mutation, epoch);
  }

  /**
   * Replaces the key's entry, and returns its slot.
   *
   * @param found the key's slot and {@code held} its entry, if it has one
   * @param visible what readers find from now on: {@code entry} itself, or its placeholder
   */
  private Slot replace(
      Key key, @Nullable Slot found, @Nullable Entry held, Entry entry, Entry visible) {
    for (StoreCopy copy : copies) {
      copy.replacing(key, held);
    }
    Slot slot = found == null ? new Slot(key) : found;
    slot.hold(visible);
    if (held == null) {
      slots.add(slot);
      index.add(slot);
    } else {
      count(key, held, -1);
    }
    if (!(visible instanceof Entry.Placeholder)) {
      changes.record(key);
    }
    expiries.replaced(slot, held, entry);
    leases.replaced(slot, held, entry);
    tombstoneList.replaced(slot, held, entry);
    count(key, entry, 1);
    return slot;
  }

  /** Tombstones in the order they were applied. Only the owner uses it. */
  public Tombstones tombstoneList() {
    return tombstoneList;
  }

  /** When values expire. Only the owner uses it. */
  public Expiries expiries() {
    return expiries;
  }

  /** Reschedules a value with a grace period. Only the owner calls it. */
  public void postponeExpiry(Key key, long dueMillis) {
    Slot slot = slots.get(key);
    if (slot != null) {
      expiries.postpone(slot, dueMillis);
    }
  }

  /** Meaningful only on a leader that serves. Any thread may call this method. */
  public OutageHistory outages() {
    return outages;
  }

  public void setOutages(OutageHistory history) {
    outages = history;
  }

  /** The lease of the key's newest value, without copying that. Only the owner calls it. */
  public @Nullable Key leaseOf(Key key) {
    Slot slot = leases.isEmpty() ? null : slots.get(key);
    return slot == null ? null : slot.lease();
  }

  /** The keys of each lease. Only the owner uses it. */
  public LeaseIndex leases() {
    return leases;
  }

  /**
   * A copy of the receipts, see {@link Attributes#receiptOnly}: those of opaque keys, oldest first,
   * and then those of sequenced writes. Only the owner calls it.
   */
  public List<Mutation> copyOfReceipts() {
    List<Mutation> all = new ArrayList<>(receipts.all());
    all.addAll(clientSlots.copy(0));
    return all;
  }

  /** Keeps the mutation's receipt, if it has one. Only the owner calls it. */
  public void addReceipt(Mutation mutation) {
    if (mutation.attributes().sequence() == null) {
      receipts.add(mutation);
    } else {
      clientSlots.add(mutation);
    }
  }

  /** The receipts of sequenced writes, which {@link #sizeBytes()} does not count. */
  public ClientSlots clientSlots() {
    return clientSlots;
  }

  /** The receipts of opaque idempotency keys. Only the owner uses them. */
  public Receipts receipts() {
    return receipts;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void count(Key key, Entry entry, int change) {
    sizeBytes += change * sizeBytes(key, entry);
    encodedBytes += (long) change * MutationCodec.sizeBytes(key, entry.value(), entry.attributes());
    if (entry.isTombstone()) {
      tombstones += change;
      tombstoneBytes += change * sizeBytes(key, entry);
    } else {
      keys += change;
    }
  }

  /** The heap that this value occupies beyond its length, see {@link HeapRegions}. */
  public long paddingBytes(byte @Nullable [] value) {
    return value == null ? 0 : regions.footprint(value.length) - value.length;
  }
}
