package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.store.Entry;
import io.quorate.core.store.LeaseIndex;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds to a client's write what leases imply: the deletes of a deleted lease's keys, and the reads
 * that order the write after pending ones. See docs/internals/expiry.md#leases.
 */
public final class Leases {

  /** The most keys of one lease, and of all leases that one write deletes. */
  static final int MAX_KEYS = 1_000;

  /**
   * The most bytes of deleted keys and of lease names that are added to a write. Log segments and
   * requests between nodes have 1 MiB to spare, however small the largest value is.
   */
  private static final long MAX_ADDED_BYTES = (long) MAX_KEYS * Key.MAX_BYTES;

  private static final Refusal TOO_MANY_KEYS =
      new Refusal(
          Refusal.Kind.TOO_MANY_LEASED_KEYS,
          "the deleted leases have more keys than one write takes; delete each lease by itself");

  /** In place of a conflict with an attachment that may still be lost. */
  private static final Refusal UNCERTAIN =
      new Refusal(
          Refusal.Kind.CONDITION_UNCERTAIN,
          "whether the lease allows this write depends on another that is not confirmed yet; try again");

  private final Store store;
  private final LeaseIndex index;
  private final Detachments detachments;

  public Leases(Store store, Detachments detachments) {
    this.store = store;
    this.index = store.leases();
    this.detachments = detachments;
  }

  public static boolean attaches(WriteRequest request) {
    return request.anyChange(change -> change.lease() != null);
  }

  /** The resolved request, which also requires each lease that it uses but does not write. */
  public static WriteRequest requireLeases(WriteRequest request) {
    if (!attaches(request)) {
      return request;
    }
    List<Change> changes = new ArrayList<>(request.changes());
    Set<Key> covered = writtenKeys(request);
    for (int i = 0; i < request.changes().size(); i++) {
      Key lease = changes.get(i).lease();
      if (lease != null && covered.add(lease)) {
        changes.add(Change.of(new Operation.RequireLease(i + 1), lease, Condition.NONE));
      }
    }
    return request.withChanges(changes);
  }

  /** Why no value can be attached to this entry; null if one can. */
  static @Nullable Refusal checkIsLease(Key lease, @Nullable Entry entry) {
    if (entry == null || entry.isTombstone()) {
      return new Refusal(
          Refusal.Kind.NO_SUCH_LEASE,
          "the lease " + lease + " has ended or never existed; put that key with a ttl first");
    }
    return entry instanceof Entry.Expiring
        ? null
        : conflict("the key " + lease + " has no time to live, so it is no lease; give it a ttl");
  }

  private static Refusal conflict(String reason) {
    return new Refusal(Refusal.Kind.LEASE_CONFLICT, reason);
  }

  /**
   * Whether the resolved request attaches a value, or involves a lease that has or just had keys.
   */
  public boolean concern(WriteRequest request) {
    for (int i = 0; i < request.changes().size(); i++) {
      Change change = request.changes().get(i);
      if (change.lease() != null || detachments.mayHaveKeys(change.key())) {
        return true;
      }
    }
    return false;
  }

  /** Why a resolved request whose conditions hold is refused; null if it is not. */
  public @Nullable Refusal refusal(WriteRequest request) {
    Map<Key, Integer> growth = growth(request);
    Map<Key, Key> used = new HashMap<>();
    long addedBytes = 0;
    for (Change change : request.changes()) {
      Key lease = change.lease();
      if (lease != null) {
        used.put(lease, change.key());
        addedBytes += lease.bytes().length;
      }
    }
    for (int i = 0; i < request.changes().size(); i++) {
      Change change = request.changes().get(i);
      Refusal refusal = change.writes() ? refusal(change, growth, used) : null;
      if (refusal != null) {
        return refusal.forChange(i + 1);
      }
    }
    List<Key> deleted = deletedWithLeases(request);
    addedBytes += deleted.stream().mapToLong(key -> key.bytes().length).sum();
    return deleted.size() > MAX_KEYS || addedBytes > MAX_ADDED_BYTES ? TOO_MANY_KEYS : null;
  }

  /**
   * Checks one write of a request.
   *
   * @param used for each lease, one of its keys that the request writes
   */
  private @Nullable Refusal refusal(Change write, Map<Key, Integer> growth, Map<Key, Key> used) {
    Key lease = write.lease();
    if (lease != null && write.ttlMillis() != 0) {
      return isConfirmedIn(lease, write.key())
          ? conflict("the key is attached to the lease " + lease + "; renew that instead")
          : UNCERTAIN;
    }
    if (lease != null && countAfter(lease, growth) > MAX_KEYS) {
      return confirmedCountAfter(lease, growth) > MAX_KEYS
          ? conflict("the lease " + lease + " can have up to " + MAX_KEYS + " keys; use another")
          : UNCERTAIN;
    }
    if (write.value() == null) {
      Key attached = used.get(write.key());
      if (attached == null) {
        return null;
      }
      return !Objects.equals(write.key(), store.leaseOf(attached))
              || isConfirmedIn(write.key(), attached)
          ? conflict("the batch deletes this lease and also writes a key of it; do only one")
          : UNCERTAIN;
    }
    if (write.ttlMillis() != 0 || countAfter(write.key(), growth) <= 0) {
      return null;
    }
    return confirmedCountAfter(write.key(), growth) > 0
        ? conflict("the key is a lease with keys attached; write it with a ttl, or delete it first")
        : UNCERTAIN;
  }

  /** A lower bound of {@link #countAfter} if the pending writes are lost. */
  private long confirmedCountAfter(Key lease, Map<Key, Integer> growth) {
    return countAfter(lease, growth)
        - index.keys(lease).stream().filter(key -> !isConfirmedIn(lease, key)).count();
  }

  private boolean isConfirmedIn(Key lease, Key key) {
    Entry confirmed = store.confirmed(key);
    return confirmed != null && Objects.equals(lease, confirmed.lease());
  }

  /** How many keys each lease gains or loses through the request's own changes. */
  private Map<Key, Integer> growth(WriteRequest request) {
    Map<Key, Integer> growth = new HashMap<>();
    for (Change write : request.writes()) {
      Key before = store.leaseOf(write.key());
      if (before != null) {
        growth.merge(before, -1, Integer::sum);
      }
      if (write.lease() != null) {
        growth.merge(write.lease(), 1, Integer::sum);
      }
    }
    return growth;
  }

  private int countAfter(Key lease, Map<Key, Integer> growth) {
    return index.count(lease) + growth.getOrDefault(lease, 0);
  }

  /** The keys of the deleted leases that the request does not write. Stops above the limit. */
  private List<Key> deletedWithLeases(WriteRequest request) {
    Set<Key> written = writtenKeys(request);
    List<Key> deleted = new ArrayList<>();
    for (Change write : request.writes()) {
      if (write.value() == null && deleted.size() <= MAX_KEYS) {
        index.keys(write.key()).stream()
            .filter(key -> !written.contains(key))
            .forEach(deleted::add);
      }
    }
    return deleted;
  }

  private static Set<Key> writtenKeys(WriteRequest request) {
    return request.writes().stream()
        .map(Change::key)
        .collect(Collectors.toCollection(HashSet::new));
  }

  /** Completes an accepted request. Its own writes keep the last versions. */
  public WriteRequest expand(WriteRequest request) {
    List<Change> changes = new ArrayList<>();
    for (Key key : deletedWithLeases(request)) {
      changes.add(Change.of(Operation.Basic.UPDATE, key, Condition.NONE));
    }
    changes.addAll(request.changes());
    changes.addAll(Change.dependingOn(dependencies(request)));
    return request.withChanges(changes);
  }

  /**
   * The keys whose pending writes the request relies on, because they have made space or ended a
   * lease.
   */
  private Set<Key> dependencies(WriteRequest request) {
    Set<Key> keys = new LinkedHashSet<>();
    for (Change write : request.writes()) {
      Collection<Key> detached = detachments.from(write.key());
      if (!detached.isEmpty()) {
        // A renewal must not wait for other keys. It follows the write that created the lease.
        boolean renews =
            write.ttlMillis() != 0 && store.newest(write.key()) instanceof Entry.Expiring;
        keys.addAll(renews ? List.of(write.key()) : detached);
      }
    }
    Map<Key, Integer> growth = growth(request);
    for (Key lease : growth.keySet()) {
      if (countAfter(lease, growth) + detachments.from(lease).size() > MAX_KEYS) {
        keys.addAll(detachments.from(lease));
      }
    }
    return keys;
  }
}
