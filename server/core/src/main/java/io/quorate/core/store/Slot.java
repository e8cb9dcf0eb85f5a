package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A key and its versioned value in a store. Slots are equal and ordered by their keys. One owner
 * writes; any thread reads.
 *
 * <p>A slot lives as long as its key. A small value is <em>packed</em> into the array of the key,
 * and a later value of the same length overwrites it there. For another length, the slot trades its
 * array for one of the {@link SpareArrays}. So a large store consists of few objects, and updating
 * it leaves the collector nothing to move. Everything else is an {@link Entry} that the slot refers
 * to: a large or leased value, one with a grace period, a tombstone, or a write that is not yet
 * visible to all readers.
 *
 * <pre>
 *   bytes   | key | value | only if it expires: time i64, quorum u8 |
 * </pre>
 *
 * <p>Readers take no lock. While the owner packs an entry, they find that entry. A reader that
 * began earlier notices that the version or the array has changed, and starts over. That also goes
 * for readers of the key, because another slot may have the array by then.
 */
final class Slot implements Comparable<Slot> {
  /** Each read copies a packed value, which would cost more than it saves above this length. */
  static final int MAX_PACKED_BYTES = 2048;

  private static final int EXPIRY_BYTES = Long.BYTES + Byte.BYTES;

  // The bits of the flags. A field for each would add eight bytes to a slot.
  private static final int EXPIRES = 1;
  private static final int CONFIRMED = 2;
  private static final int REMOVED = 4;

  private final char keyLength;

  /** See {@link MarkedKeys}. Only the owner uses it. */
  private boolean marked;

  /**
   * Begins with the key. An array that holds only the key may be shared, and is never written.
   * Invariant: the versions that this slot packs into one array increase.
   */
  private volatile byte[] bytes;

  /** The entry, or the epoch of the packed value; null if the slot only stands for its key. */
  private volatile @Nullable Object state;

  /** Of the packed value, as are the flags {@link #EXPIRES} and {@link #CONFIRMED}. */
  private volatile long version;

  private byte flags;

  /** A slot without an entry. It can be used to look up the key. */
  Slot(Key key) {
    this.bytes = key.bytes();
    this.keyLength = (char) key.bytes().length;
  }

  Key key() {
    while (true) {
      long seenVersion = version;
      byte[] seen = bytes;
      byte[] key = seen.length == keyLength ? seen : Arrays.copyOf(seen, keyLength);
      if (isStill(seen, seenVersion)) {
        return new Key(key);
      }
    }
  }

  /**
   * Loads this slot and the start of its array into the CPU's caches. In a loop that does nothing
   * else, the CPU waits for many such loads at once.
   */
  void prefetch() {
    if (bytes.length < keyLength) {
      throw new IllegalStateException("a slot's array begins with its key");
    }
  }

  /** Whether what was just read from this array is the slot's key. */
  private boolean isStill(byte[] seen, long seenVersion) {
    VarHandle.acquireFence();
    return bytes == seen && version == seenVersion;
  }

  /**
   * The entry, which is a copy if its value is packed. Each write changes the version or the array.
   * Both are loaded before the state and checked after it, so no write goes unnoticed.
   */
  Entry read() {
    while (true) {
      long packedVersion = version;
      byte[] packed = bytes;
      Object current = state;
      if (current instanceof Entry entry) {
        return entry;
      }
      if (!(current instanceof Entry.Epoch epoch)) {
        throw new IllegalStateException("the slot has no entry");
      }
      Entry copy = unpack(packed, epoch, packedVersion);
      VarHandle.acquireFence();
      if (copy != null && state == current && version == packedVersion && bytes == packed) {
        return copy;
      }
    }
  }

  /** The version of the entry, without copying a packed value. Only the owner may call this. */
  long version() {
    return state instanceof Entry entry ? entry.version() : version;
  }

  @Nullable Key lease() {
    return state instanceof Entry entry ? entry.lease() : null;
  }

  /**
   * Whether the mutation replaces a packed value of its own epoch and length, and neither expires.
   * Only the owner may call this.
   */
  boolean isPlainUpdate(Mutation mutation) {
    byte[] value = mutation.value();
    return state instanceof Entry.Epoch epoch
        && epoch.number() == mutation.epoch()
        && version < mutation.version()
        && value != null
        && bytes.length == keyLength + value.length
        && !has(EXPIRES)
        && mutation.attributes().expiresAtMillis() == 0
        && mutation.attributes().lease() == null;
  }

  private boolean has(int flag) {
    return (flags & flag) != 0;
  }

  /** The slot has left its store. A later value of its key gets another slot. */
  void onRemoved() {
    flags = (byte) (flags | REMOVED);
    marked = false; // an iterator may still hold the slot
  }

  boolean isRemoved() {
    return has(REMOVED);
  }

  boolean isMarked() {
    return marked;
  }

  void setMarked(boolean now) {
    marked = now;
  }

  /** The result is arbitrary, or null, if the owner writes meanwhile. */
  private @Nullable Entry unpack(byte[] packed, Entry.Epoch epoch, long packedVersion) {
    int end = packed.length - (has(EXPIRES) ? EXPIRY_BYTES : 0);
    if (end < keyLength) {
      return null;
    }
    Attributes attributes =
        end == packed.length
            ? Attributes.NONE
            : Attributes.expiring(packed[end + Long.BYTES], ByteBuffer.wrap(packed).getLong(end));
    Entry copy =
        Entry.of(Arrays.copyOfRange(packed, keyLength, end), epoch, packedVersion, attributes);
    if (has(CONFIRMED)) {
      copy.setConfirmed(copy);
    }
    return copy;
  }

  /** Refers to an entry that will change or be replaced soon. */
  void hold(Entry entry) {
    state = entry;
  }

  /** Stores an entry that has no other entry behind it, in as little memory as possible. */
  void store(Entry entry, SpareArrays spares) {
    state = entry;
    byte[] value = entry.value();
    if (value == null
        || value.length > MAX_PACKED_BYTES
        || entry instanceof Entry.Leased
        || entry instanceof Entry.WithGrace) {
      if (bytes.length > keyLength) {
        moveTo(key().bytes(), spares);
        // The array may come back before another version is packed, and readers must notice.
        version = Math.max(version + 1, entry.version());
      }
      return;
    }
    VarHandle.storeStoreFence();
    boolean expires = entry instanceof Entry.Expiring;
    flags = (byte) ((expires ? EXPIRES : 0) | (entry.isConfirmed() ? CONFIRMED : 0));
    int end = keyLength + value.length;
    int length = end + (expires ? EXPIRY_BYTES : 0);
    byte[] packed = bytes;
    if (packed.length != length || entry.version() <= version) {
      // A version that goes back needs an array that no reader has seen.
      byte[] next = entry.version() <= version ? new byte[length] : spares.take(length);
      System.arraycopy(packed, 0, next, 0, keyLength);
      moveTo(next, spares);
      packed = next;
    }
    System.arraycopy(value, 0, packed, keyLength, value.length);
    if (entry instanceof Entry.Expiring expiring) {
      ByteBuffer.wrap(packed).putLong(end, expiring.expiresAtMillis());
      packed[end + Long.BYTES] = (byte) expiring.required();
    }
    version = entry.version();
    state = entry.sharedEpoch();
  }

  private void moveTo(byte[] next, SpareArrays spares) {
    byte[] old = bytes;
    bytes = next;
    if (old.length > keyLength) {
      VarHandle.storeStoreFence();
      spares.add(old);
    }
  }

  @Override
  public int compareTo(Slot other) {
    while (true) {
      long ownVersion = version;
      byte[] own = bytes;
      long otherVersion = other.version;
      byte[] theirs = other.bytes;
      int order = Arrays.compareUnsigned(own, 0, keyLength, theirs, 0, other.keyLength);
      if (isStill(own, ownVersion) && other.isStill(theirs, otherVersion)) {
        return order;
      }
    }
  }

  int compareKeyTo(byte[] key) {
    while (true) {
      long seenVersion = version;
      byte[] seen = bytes;
      int order = Arrays.compareUnsigned(seen, 0, keyLength, key, 0, key.length);
      if (isStill(seen, seenVersion)) {
        return order;
      }
    }
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Slot slot && keyLength == slot.keyLength && compareTo(slot) == 0;
  }

  /** Only the owner hashes a slot that is in the store. */
  @Override
  public int hashCode() {
    byte[] current = bytes;
    int hash = 1;
    for (int i = 0; i < keyLength; i++) {
      hash = 31 * hash + current[i];
    }
    return hash;
  }
}
