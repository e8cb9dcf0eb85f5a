package io.quorate.core.store;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A store's entry for one key: the newest applied value, or a tombstone. On the leader, the entry
 * also refers to the newest confirmed one. Any thread may read an entry; only the store's owner
 * writes {@link #confirmed}. Two reads of the same value may return different objects, see {@link
 * Slot}.
 */
public class Entry {

  private final byte @Nullable [] value;
  private final Epoch epoch;
  private final long version;

  /**
   * The newest confirmed entry of the key: this one, an older one, or null if there is none. Only
   * the leader sets it.
   */
  private volatile @Nullable Entry confirmed;

  private Entry(byte @Nullable [] value, Epoch epoch, long version) {
    this.value = value;
    this.epoch = epoch;
    this.version = version;
  }

  /** The entry that this mutation creates; {@code epoch} is the mutation's. */
  static Entry of(Mutation mutation, Epoch epoch) {
    byte[] value = mutation.value();
    return value == null
        ? new Tombstone(epoch, mutation.version())
        : of(value, epoch, mutation.version(), mutation.attributes());
  }

  static Entry of(byte[] value, Epoch epoch, long version, Attributes attributes) {
    Key lease = attributes.lease();
    if (lease != null) {
      return new Leased(value, epoch, version, lease, attributes.required());
    }
    if (attributes.graceMillis() != 0) {
      return new WithGrace(value, epoch, version, attributes);
    }
    return attributes.expiresAtMillis() == 0
        ? new Entry(value, epoch, version)
        : new Expiring(value, epoch, version, attributes);
  }

  /** The stored bytes, which must not be modified; null for a tombstone. */
  public byte @Nullable [] value() {
    return value;
  }

  public boolean isTombstone() {
    return value == null;
  }

  public long epoch() {
    return epoch.number();
  }

  Epoch sharedEpoch() {
    return epoch;
  }

  public long version() {
    return version;
  }

  public Revision revision() {
    return new Revision(epoch.number(), version);
  }

  /** When the value expires, as input for {@link Store#wallMillis}; 0 if it does not. */
  public long expiresAtMillis() {
    return 0;
  }

  /** For how long after an outage the value does not expire; 0 if it has no grace period. */
  public long graceMillis() {
    return 0;
  }

  /** The key with which the value is deleted; null for none. */
  public @Nullable Key lease() {
    return null;
  }

  /** Whether the value has a time to live or a lease. */
  public boolean isEphemeral() {
    return expiresAtMillis() != 0 || lease() != null;
  }

  /** The quorum of the write that stored the value, if that is ephemeral; else 0. */
  public int required() {
    return 0;
  }

  /**
   * The newest entry of the key that reached its quorum, possibly a tombstone; null if none did. It
   * may be {@link Placeholder}.
   */
  @Nullable Entry confirmed() {
    return confirmed;
  }

  @SuppressWarnings("ReferenceEquality") // a confirmed entry refers to itself
  boolean isConfirmed() {
    return confirmed == this;
  }

  void setConfirmed(@Nullable Entry entry) {
    confirmed = entry;
  }

  boolean isOlderThan(Mutation mutation) {
    return Revision.newer(mutation.epoch(), mutation.version(), epoch.number(), version);
  }

  boolean is(Mutation mutation) {
    return epoch.number() == mutation.epoch() && version == mutation.version();
  }

  /**
   * The number of an epoch. All entries that a store creates in one epoch share this object,
   * because a reference takes half as much memory as the number.
   */
  record Epoch(long number) {}

  /** The mutation that creates this entry. */
  public Mutation toMutation(Key key) {
    return new Mutation(key, value, epoch.number(), version, attributes());
  }

  Attributes attributes() {
    return Attributes.NONE;
  }

  /** A tombstone, which is also a node in its store's list of {@link Tombstones}. */
  public static final class Tombstone extends Entry {

    /** Null until the store holds this entry. */
    @Nullable Slot slot;

    @Nullable Tombstone older;
    public @Nullable Tombstone newer;

    Tombstone(Epoch epoch, long version) {
      super(null, epoch, version);
    }

    /** The key of a tombstone that is in the list. */
    public Key key() {
      return Objects.requireNonNull(slot).key();
    }
  }

  /** An entry whose value expires. */
  public static class Expiring extends Entry {
    private final long expiresAtMillis;
    private final byte required;

    Expiring(byte[] value, Epoch epoch, long version, Attributes attributes) {
      super(value, epoch, version);
      this.expiresAtMillis = attributes.expiresAtMillis();
      this.required = (byte) attributes.required();
    }

    @Override
    public long expiresAtMillis() {
      return expiresAtMillis;
    }

    @Override
    public int required() {
      return required;
    }

    @Override
    Attributes attributes() {
      return Attributes.expiring(required, expiresAtMillis, graceMillis());
    }
  }

  /** An entry whose value expires, and has a grace period. Its slot never packs it. */
  static final class WithGrace extends Expiring {
    private final long graceMillis;

    /** The entry's place in {@link Expiries}, which outages postpone. Only the owner uses it. */
    long dueMillis;

    WithGrace(byte[] value, Epoch epoch, long version, Attributes attributes) {
      super(value, epoch, version, attributes);
      this.graceMillis = attributes.graceMillis();
      this.dueMillis = attributes.expiresAtMillis();
    }

    @Override
    public long graceMillis() {
      return graceMillis;
    }
  }

  /** An entry whose value is attached to a lease. */
  static final class Leased extends Entry {
    private final Key lease;
    private final byte required;

    Leased(byte[] value, Epoch epoch, long version, Key lease, int required) {
      super(value, epoch, version);
      this.lease = lease;
      this.required = (byte) required;
    }

    @Override
    public Key lease() {
      return lease;
    }

    @Override
    public int required() {
      return required;
    }

    @Override
    Attributes attributes() {
      return Attributes.leased(required, lease);
    }
  }

  /**
   * Stands in for a new entry until all entries of its batch become visible at once. Until then,
   * readers see the previous entry. Right afterwards, the store's owner replaces the placeholder
   * with the new entry.
   */
  static final class Placeholder extends Entry {
    private final Entry now;
    private final @Nullable Entry before;
    private final long generation;

    Placeholder(Entry now, @Nullable Entry before, long generation) {
      super(now.value, now.epoch, now.version);
      this.now = now;
      this.before = before;
      this.generation = generation;
    }

    @Override
    public long expiresAtMillis() {
      return now.expiresAtMillis();
    }

    @Override
    public long graceMillis() {
      return now.graceMillis();
    }

    @Override
    public @Nullable Key lease() {
      return now.lease();
    }

    @Override
    Attributes attributes() {
      return now.attributes();
    }

    /** The entry that is visible in this generation of the store. */
    @Nullable Entry at(long currentGeneration) {
      return currentGeneration >= generation ? now : before;
    }
  }
}
