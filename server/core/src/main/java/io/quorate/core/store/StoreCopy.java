package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time copy of a store, which another thread reads while the owner continues writing.
 * Until the copy is released, the owner saves each entry here before it replaces or removes it.
 *
 * <p>Expiry times are converted to the machine's wall time at the time of the copy, because the
 * reader uses them elsewhere. After the entries come the {@link Attributes#receiptOnly receipts}.
 *
 * <p>The owner saves first and then changes the store; the reader reads the store first and then
 * checks the saved entries. So the reader finds the old version of every changed entry. Removed
 * entries may be returned twice.
 */
public final class StoreCopy implements Iterator<Mutation> {

  private static final long ENTRY_BYTES = 128;

  /** Changed keys with their entry before the first change; empty if there was none. */
  private final ConcurrentHashMap<Key, Optional<Entry>> changed = new ConcurrentHashMap<>();

  /** The changed entries that the store's iterator may no longer return. */
  private final ConcurrentHashMap<Key, Entry> removed = new ConcurrentHashMap<>();

  private final Iterator<Map.Entry<Key, Entry>> entries;
  private final Iterator<Mutation> receipts;

  private final long limitBytes;
  private final long clockOffsetMillis;
  private @Nullable Iterator<Map.Entry<Key, Entry>> remaining;
  private @Nullable Mutation next;

  /** Approximate bytes saved here. Written by the store's owner. */
  private volatile long keptBytes;

  /** Written by the store's owner, before it discards the saved entries. */
  private volatile boolean overflowed;

  /** Set by the reader, and cleared by the store's owner. */
  private volatile boolean readSinceSample;

  private long stalledSamples;

  StoreCopy(Store store, long limitBytes) {
    this.limitBytes = limitBytes;
    this.clockOffsetMillis = store.clockOffsetMillis();
    this.entries = store.entries().iterator();
    this.receipts = store.copyOfReceipts().iterator();
  }

  /** The owner is about to replace its entry of the key. */
  void replacing(Key key, @Nullable Entry held) {
    keep(key, held);
  }

  /** The owner is about to remove its entry of the key. */
  void removing(Key key, Entry held) {
    keep(key, held);
    Optional<Entry> before = changed.get(key);
    if (before != null && before.isPresent()) {
      removed.put(key, before.get());
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void keep(Key key, @Nullable Entry held) {
    if (hasOverflowed()) {
      return;
    }
    if (changed.putIfAbsent(key, Optional.ofNullable(held)) == null) {
      byte[] value = held == null ? null : held.value();
      keptBytes += ENTRY_BYTES + key.bytes().length + (value == null ? 0 : value.length);
    }
    if (keptBytes > limitBytes) {
      overflow();
    }
  }

  /** Gives up, and frees the saved entries at once: a stalled reader may not notice for long. */
  void overflow() {
    overflowed = true;
    changed.clear();
    removed.clear();
  }

  void sampleProgress() {
    stalledSamples = readSinceSample ? 0 : stalledSamples + 1;
    readSinceSample = false;
  }

  /** For how many calls of {@link #sampleProgress} nothing was read. */
  long stalledSamples() {
    return stalledSamples;
  }

  /** The heap of the saved entries. */
  long heapBytes() {
    return overflowed ? 0 : keptBytes;
  }

  /**
   * Whether more has changed than may be saved. The copy is then useless, and anything read since
   * this method last returned false may be wrong.
   */
  public boolean hasOverflowed() {
    return overflowed;
  }

  /** Approximate bytes saved for this copy. */
  long keptBytes() {
    return keptBytes;
  }

  @Override
  public boolean hasNext() {
    while (next == null && entries.hasNext()) {
      Map.Entry<Key, Entry> held = entries.next();
      Optional<Entry> before = changed.get(held.getKey());
      Entry original = before == null ? held.getValue() : before.orElse(null);
      next = original == null ? null : original.toMutation(held.getKey());
    }
    if (next == null) {
      Iterator<Map.Entry<Key, Entry>> rest =
          remaining == null ? removed.entrySet().iterator() : remaining;
      remaining = rest;
      if (rest.hasNext()) {
        Map.Entry<Key, Entry> held = rest.next();
        next = held.getValue().toMutation(held.getKey());
      } else if (receipts.hasNext()) {
        next = receipts.next();
      }
    }
    return next != null;
  }

  @Override
  public Mutation next() {
    if (!hasNext() || next == null) {
      throw new NoSuchElementException();
    }
    readSinceSample = true;
    Mutation found = next;
    next = null;
    return found.withExpiryShifted(-clockOffsetMillis);
  }
}
