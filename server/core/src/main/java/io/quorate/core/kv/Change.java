package io.quorate.core.kv;

import io.quorate.core.data.AttributeCodec;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Entry;
import io.quorate.core.store.OutageHistory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a request does with one key.
 *
 * @param value the value, which is not copied; null except for a put
 * @param condition what must hold for the newest entry of the key
 * @param ttlMillis the value's time to live; 0 if it never expires, or {@link #KEEP_TTL}. In a
 *     resolved change, it is negative for a kept expiry time that has passed
 * @param lease the key of the lease that the value belongs to; null for none
 * @param graceMillis for how long after an outage the value does not expire. It has an effect only
 *     with a time to live. With 0, only {@link Renewals} give the value a grace period, and with
 *     {@link #NO_GRACE} it has none
 * @param ttlKeptFrom in a resolved change, the revision whose expiry the value keeps; otherwise
 *     null. Only a {@link WriteObserver} uses it
 */
@SuppressWarnings("ArrayRecordComponent") // passed on, never compared
public record Change(
    Key key,
    byte @Nullable [] value,
    Condition condition,
    long ttlMillis,
    @Nullable Key lease,
    Operation operation,
    long graceMillis,
    @Nullable Revision ttlKeptFrom) {
  /** The new value has the expiry time and grace period of the current one, or the same lease. */
  public static final long KEEP_TTL = -1;

  /** The new value has no grace period, even if it renews one that has. */
  public static final long NO_GRACE = -1;

  /** This record, its operation, and the objects around its key, value and lease. */
  private static final long BYTES = 160;

  /** A change that is not resolved yet. */
  public Change(
      Key key,
      byte @Nullable [] value,
      Condition condition,
      long ttlMillis,
      @Nullable Key lease,
      Operation operation,
      long graceMillis) {
    this(key, value, condition, ttlMillis, lease, operation, graceMillis, null);
  }

  /** A put, delete or renewal. */
  public Change(Key key, byte @Nullable [] value, Condition condition, long ttlMillis) {
    this(key, value, condition, ttlMillis, null, Operation.Basic.WRITE, 0);
  }

  /** An operation that takes no value. An add keeps the time to live. */
  public static Change of(Operation operation, Key key, Condition condition) {
    long ttlMillis =
        switch (operation.kind()) {
          case ADD -> KEEP_TTL;
          case WRITE, UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> 0;
        };
    return new Change(key, null, condition, ttlMillis, null, operation, 0);
  }

  public static List<Change> dependingOn(Collection<Key> keys) {
    List<Change> changes = new ArrayList<>(keys.size());
    for (Key key : keys) {
      changes.add(of(Operation.Basic.DEPEND, key, Condition.NONE));
    }
    return changes;
  }

  /** A copy with this grace period; 0 for none. */
  public Change withGrace(long millis) {
    return millis == graceMillis
        ? this
        : new Change(key, value, condition, ttlMillis, lease, operation, millis, ttlKeptFrom);
  }

  Change withOperation(Operation other) {
    return new Change(key, value, condition, ttlMillis, lease, other, graceMillis, ttlKeptFrom);
  }

  public Operation.Kind kind() {
    return operation.kind();
  }

  /** The operation of a change whose {@link #kind} is {@code ADD}. */
  public Operation.Add add() {
    return (Operation.Add) operation;
  }

  /** Whether the change results in a mutation. */
  public boolean writes() {
    return switch (kind()) {
      case WRITE, UPDATE, ADD -> true;
      case CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /** Whether the outcome of the resolved change depends on its key's entry. */
  public boolean reads() {
    return switch (kind()) {
      case WRITE -> !condition.isNone();
      case UPDATE, ADD, CHECK, GET, DEPEND, REQUIRE_LEASE -> true;
    };
  }

  /** Whether the change returns a number, which its receipt keeps for a retry. */
  public boolean hasSum() {
    return switch (kind()) {
      case ADD -> true;
      case WRITE, UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /** Whether the change returns what it has found. */
  public boolean isQuery() {
    return switch (kind()) {
      case CHECK, GET -> true;
      case WRITE, UPDATE, ADD, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /** Whether the change returns more than a revision. */
  public boolean hasResult() {
    return isQuery() || hasSum();
  }

  /** Why the change cannot be applied to this entry of its key; null if it can. */
  public @Nullable Refusal refusal(@Nullable Entry entry) {
    if (!condition.holds(entry)) {
      return condition.unmetAt(entry);
    }
    return switch (kind()) {
      case REQUIRE_LEASE -> Leases.checkIsLease(key, entry);
      case ADD -> add().refusal(entry);
      case WRITE, UPDATE, CHECK, GET, DEPEND -> null;
    };
  }

  /** The number of the client's change that a refusal of this one, at this position, names. */
  public int reportedNumber(int position) {
    return switch (kind()) {
      case REQUIRE_LEASE -> ((Operation.RequireLease) operation).changeNumber();
      case WRITE, UPDATE, ADD, CHECK, GET, DEPEND -> position;
    };
  }

  /**
   * Whether the current value gets a new time to live. The condition must imply that there is one.
   */
  public boolean isRenewal() {
    return switch (kind()) {
      case WRITE -> value == null && ttlMillis > 0;
      case UPDATE, ADD, CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /**
   * Whether the change writes a value for another reason than to renew it. Clients also renew a
   * lock with a put that has a time to live and requires the lock's revision.
   */
  public boolean setsValue() {
    return switch (kind()) {
      case WRITE -> value != null && (ttlMillis <= 0 || condition.match() == null);
      case ADD -> true;
      case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /** Whether the value or the time to live has to be taken from the key's entry. */
  boolean isRelative() {
    return switch (kind()) {
      case WRITE -> isRenewal() || ttlMillis == KEEP_TTL;
      case ADD -> true;
      case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> false;
    };
  }

  /** The plain put that this change amounts to. */
  Change resolve(@Nullable Entry newest, OutageHistory outages, long timeMillis) {
    Change put =
        switch (kind()) {
          case WRITE -> resolveWrite(newest, outages, timeMillis);
          case ADD -> resolveAdd(newest, outages, timeMillis);
          case UPDATE, CHECK, GET, DEPEND, REQUIRE_LEASE -> this;
        };
    return ttlMillis == KEEP_TTL && newest instanceof Entry.Expiring
        ? put.withTtlKeptFrom(newest.revision())
        : put;
  }

  private Change withTtlKeptFrom(Revision revision) {
    return new Change(key, value, condition, ttlMillis, lease, operation, graceMillis, revision);
  }

  private Change resolveWrite(@Nullable Entry newest, OutageHistory outages, long timeMillis) {
    if (isRenewal()) {
      return newest == null ? this : resolved(newest.value(), ttlMillis, newest.lease());
    }
    return ttlMillis == KEEP_TTL ? keepingTtl(value, newest, outages, timeMillis) : this;
  }

  private Change resolveAdd(@Nullable Entry newest, OutageHistory outages, long timeMillis) {
    Operation.Add add = add();
    byte[] newValue = add.applyTo(newest);
    if (ttlMillis != KEEP_TTL) {
      return resolved(newValue, ttlMillis, lease);
    }
    if (newest == null || newest.isTombstone()) {
      return resolved(newValue, add.ttlIfNewMillis(), null);
    }
    return keepingTtl(newValue, newest, outages, timeMillis);
  }

  /** An expired value has no time to live to keep. */
  private Change keepingTtl(
      byte @Nullable [] newValue, @Nullable Entry newest, OutageHistory outages, long timeMillis) {
    if (newest != null && newest.graceMillis() != 0 && !outages.hasExpired(newest, timeMillis)) {
      // Past outages do not extend the new value, so it takes over their extension. A time that has
      // passed stays in the past, or frequent writes would keep the value for ever.
      long keptMillis = outages.expiryMillis(newest, timeMillis) - timeMillis;
      return resolved(newValue, keptMillis == 0 ? -1 : keptMillis, null)
          .withGrace(newest.graceMillis());
    }
    long expiresAtMillis = newest == null ? 0 : newest.expiresAtMillis();
    long leftMillis = expiresAtMillis == 0 ? 0 : Math.max(0, expiresAtMillis - timeMillis);
    return resolved(newValue, leftMillis, newest == null ? null : newest.lease());
  }

  private Change resolved(byte @Nullable [] newValue, long newTtlMillis, @Nullable Key newLease) {
    return new Change(
        key,
        newValue,
        condition,
        newTtlMillis,
        newLease,
        kind() == Operation.Kind.WRITE ? Operation.Basic.UPDATE : operation,
        graceMillis);
  }

  /** Bytes of the key, the value, the lease and the grace period. */
  long sizeBytes() {
    return key.bytes().length
        + (value == null ? 0L : value.length)
        + AttributeCodec.leaseBytes(lease)
        + AttributeCodec.graceBytes(graceMillis);
  }

  /** The heap that the change retains. */
  public long heapBytes() {
    return BYTES + sizeBytes() + condition.heapBytes();
  }

  /** A change that fails for the same entries as this one. */
  public Change withoutValue() {
    return of(operation, key, condition);
  }
}
