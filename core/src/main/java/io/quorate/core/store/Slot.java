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
 * and a later value of the same length overwrites it there. So a large store consists of few
 * objects, and updating it leaves the collector nothing to move. Everything else is an {@link
 * Entry} that the slot refers to: a large or leased value, one with a grace period, a tombstone, or
 * a write that is not yet visible to all readers.
 *
 * <pre>
 *   bytes   | key | value | only if it expires: time i64, quorum u8 |
 * </pre>
 *
 * <p>Readers take no lock. While the owner packs an entry, they find that entry. A reader that
 * began earlier notices that the version has changed, and starts over.
 */
final class Slot implements Comparable<Slot> {
  /** Each read copies a packed value, which would cost more than it saves above this length. */
  static final int MAX_PACKED_BYTES = 2048;

  private static final int EXPIRY_BYTES = Long.BYTES + Byte.BYTES;

  private final char keyLength;

  /** Begins with the key. Invariant: the versions that are packed into one array increase. */
  private volatile byte[] bytes;

  /** The entry, or the epoch of the packed value; null if the slot only stands for its key. */
  private volatile @Nullable Object state;

  // These describe the packed value.
  private volatile long version;
  private boolean expires;
  private boolean confirmed;

  /** A slot without an entry. It can be used to look up the key. */
  Slot(Key key) {
    this.bytes = key.bytes();
    this.keyLength = (char) key.bytes().length;
  }

  Key key() {
    byte[] current = bytes;
    return new Key(current.length == keyLength ? current : Arrays.copyOf(current, keyLength));
  }

  /** The entry, which is a copy if its value is packed. */
  Entry read() {
    while (true) {
      byte[] packed = bytes;
      Object current = state;
      if (current instanceof Entry entry) {
        return entry;
      }
      if (!(current instanceof Entry.Epoch epoch)) {
        throw new IllegalStateException("the slot has no entry");
      }
      long packedVersion = version;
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
        && !expires
        && mutation.attributes().expiresAtMillis() == 0
        && mutation.attributes().lease() == null;
  }

  /** The result is arbitrary, or null, if the owner writes meanwhile. */
  private @Nullable Entry unpack(byte[] packed, Entry.Epoch epoch, long packedVersion) {
    int end = packed.length - (expires ? EXPIRY_BYTES : 0);
    if (end < keyLength) {
      return null;
    }
    Attributes attributes =
        end == packed.length
            ? Attributes.NONE
            : Attributes.expiring(packed[end + Long.BYTES], ByteBuffer.wrap(packed).getLong(end));
    Entry copy =
        Entry.of(Arrays.copyOfRange(packed, keyLength, end), epoch, packedVersion, attributes);
    if (confirmed) {
      copy.setConfirmed(copy);
    }
    return copy;
  }

  /** Refers to an entry that will change or be replaced soon. */
  void hold(Entry entry) {
    state = entry;
  }

  /** Stores an entry that has no other entry behind it, in as little memory as possible. */
  void store(Entry entry) {
    state = entry;
    byte[] value = entry.value();
    if (value == null
        || value.length > MAX_PACKED_BYTES
        || entry instanceof Entry.Leased
        || entry instanceof Entry.WithGrace) {
      bytes = key().bytes();
      return;
    }
    VarHandle.storeStoreFence();
    expires = entry instanceof Entry.Expiring;
    confirmed = entry.isConfirmed();
    int end = keyLength + value.length;
    int length = end + (expires ? EXPIRY_BYTES : 0);
    byte[] packed = bytes;
    if (packed.length != length || entry.version() <= version) {
      packed = Arrays.copyOf(packed, length);
      bytes = packed;
    }
    System.arraycopy(value, 0, packed, keyLength, value.length);
    if (entry instanceof Entry.Expiring expiring) {
      ByteBuffer.wrap(packed).putLong(end, expiring.expiresAtMillis());
      packed[end + Long.BYTES] = (byte) expiring.required();
    }
    version = entry.version();
    state = entry.sharedEpoch();
  }

  @Override
  public int compareTo(Slot other) {
    return Arrays.compareUnsigned(bytes, 0, keyLength, other.bytes, 0, other.keyLength);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Slot slot
        && Arrays.equals(bytes, 0, keyLength, slot.bytes, 0, slot.keyLength);
  }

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
