package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired values, and the keys of expired leases, with replicated writes. Owned by {@link
 * Leader}, which calls it only while it serves.
 */
final class Expirer {
  /**
   * The maximum number of scheduled deletes that are pending at one time, so that clients' writes
   * never queue behind more.
   */
  private static final int MAX_PENDING = 1_000;

  /** Scheduled deletes take at most one in this many of the writes that may wait. */
  private static final int WAITING_WRITES_PER_DELETE = 4;

  /** A full lease and its keys. */
  private static final int MAX_PER_WRITE = KeyLeases.MAX_KEYS + 1;

  private static final int MAX_SEARCHED_PER_CALL = 1_000;

  private final Store store;
  private final AppendedWrites writes;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final Admission admission;
  private final ClusterClock clock;
  private final LeaderLimits limits;
  private final Consumer<Write> replicate;

  /**
   * The search for inherited keys without a lease continues after this lease; null once it is done.
   */
  private @Nullable Key searchedThrough = Key.of("");

  Expirer(
      AppendedWrites writes,
      Followers followers,
      MinimumQuorum minimum,
      Admission admission,
      ClusterClock clock,
      LeaderLimits limits,
      Consumer<Write> replicate) {
    this.store = writes.store();
    this.writes = writes;
    this.followers = followers;
    this.minimum = minimum;
    this.admission = admission;
    this.clock = clock;
    this.limits = limits;
    this.replicate = replicate;
  }

  private int maxPending() {
    return Math.min(MAX_PENDING, Math.max(1, limits.waitingWrites() / WAITING_WRITES_PER_DELETE));
  }

  /** Listings get as large a share of the pending writes as the schedule. */
  boolean mayDeleteAhead() {
    return writes.pendingExpiries() < 2 * maxPending();
  }

  /** Deletes the values that expired first, and leaves the rest for later calls. */
  void deleteDue(long nowNanos) {
    deleteOrphans(nowNanos);
    int maxKeys = Math.max(0, maxPending() - writes.pendingExpiries());
    for (Key key : store.expiries().due(clock.millis(nowNanos), maxKeys)) {
      if (writes.pendingExpiries() < maxPending()) {
        deleteIfExpired(key, nowNanos);
      }
    }
  }

  /** A key outlasts its lease if an election loses a write with a quorum of 0, or is forced. */
  private void deleteOrphans(long nowNanos) {
    for (int i = 0; searchedThrough != null && i < MAX_SEARCHED_PER_CALL; i++) {
      Key lease = store.leases().leaseAfter(searchedThrough);
      if (lease != null
          && (writes.pendingExpiries() >= maxPending() || expire(lease, nowNanos) != null)) {
        return;
      }
      searchedThrough = lease;
    }
  }

  /**
   * Deletes the expired values that the request would read, and the expired leases that it would
   * revive.
   *
   * @return why one of them cannot be deleted now; null if none is left
   */
  @Nullable Refusal deleteBeforeConditions(WriteRequest request, long nowNanos) {
    for (Change change : request.changes()) {
      boolean affected = change.reads() || writes.detachments().mayHaveKeys(change.key());
      Refusal refusal = affected ? deleteIfExpired(change.key(), nowNanos) : null;
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /**
   * Deletes the key's newest value if that or its lease has expired.
   *
   * @return why the delete is refused; else null
   */
  @Nullable Refusal deleteIfExpired(Key key, long nowNanos) {
    Key lease = store.leaseOf(key);
    Refusal refusal = lease == null ? null : expire(lease, nowNanos);
    return refusal == null ? expire(key, nowNanos) : refusal;
  }

  /**
   * Unless the key has time left to live, deletes the keys attached to it, and its expired value.
   */
  private @Nullable Refusal expire(Key key, long nowNanos) {
    Entry value = store.newest(key);
    if (value instanceof Entry.Expiring && value.expiresAtMillis() > clock.millis(nowNanos)) {
      return null;
    }
    List<Key> keys = new ArrayList<>(store.leases().keys(key));
    if (value instanceof Entry.Expiring) {
      keys.add(key);
    }
    // Only after a forced promotion can a lease have more keys than one write takes.
    Refusal refusal = null;
    for (int from = 0; refusal == null && from < keys.size(); from += MAX_PER_WRITE) {
      refusal =
          delete(key, keys.subList(from, Math.min(keys.size(), from + MAX_PER_WRITE)), nowNanos);
    }
    return refusal;
  }

  private @Nullable Refusal delete(Key lease, List<Key> keys, long nowNanos) {
    int required = 0;
    for (Key key : keys) {
      required = Math.max(required, quorumFor(Objects.requireNonNull(store.newest(key))));
    }
    Refusal refusal = admission.refusal(keys.size(), required, nowNanos);
    if (refusal == null) {
      replicate.accept(
          writes.appendExpiry(lease, keys, required, nowNanos + limits.linkTimeoutNanos()));
    }
    return refusal;
  }

  /**
   * The quorum of the value's own write, as far as followers are streaming, and at least the
   * minimum.
   */
  private int quorumFor(Entry value) {
    int reachable = Math.min(value.required(), followers.streaming());
    // A value from a single node's backup has a quorum of 0, although its write was promised.
    boolean restored = value.epoch() < writes.state().clusterIdentity().get().firstEpoch();
    return value.required() == 0 && !restored
        ? 0
        : Math.min(
            Math.max(reachable, Math.max(minimum.enforced(), minimum.fixed())), followers.size());
  }
}
