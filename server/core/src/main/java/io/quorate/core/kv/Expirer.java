package io.quorate.core.kv;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.Entry;
import io.quorate.core.store.OutageHistory;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired values, and the keys of expired leases, with replicated writes. Call it only
 * while the leader serves.
 */
public final class Expirer {

  /** The port through which the deletes are written. */
  public interface Deletes {

    /** How many expired values the pending writes delete. */
    int pendingKeys();

    /** Whether every connected follower lacks at most this many of the newest versions. */
    boolean areFollowersWithin(int versions, long nowNanos);

    /**
     * Deletes the keys with one write.
     *
     * @param lease the lease that they belong to, or the only key
     * @return why the write is refused; else null
     */
    @Nullable Refusal append(Key lease, List<Key> keys, long nowNanos);
  }

  /**
   * The maximum number of scheduled deletes that are pending at one time, so that clients' writes
   * never queue behind more.
   */
  private static final int MAX_PENDING = 1_000;

  /** A follower that the deletes' quorum does not need may lack this many times their limit. */
  private static final int LAG_FACTOR = 3;

  /** For how long after a client's write more of them are expected. */
  private static final long CLIENTS_ACTIVE_NANOS = 1_000_000_000;

  /** Scheduled deletes take at most one in this many of the writes that may wait. */
  private static final int WAITING_WRITES_PER_DELETE = 4;

  /** A full lease and its keys. */
  private static final int MAX_PER_WRITE = Leases.MAX_KEYS + 1;

  private static final int MAX_SEARCHED_PER_CALL = 1_000;

  private final Store store;
  private final Detachments detachments;
  private final ClusterClock clock;
  private final LeaderLimits limits;
  private final Deletes deletes;

  /**
   * The search for inherited keys without a lease continues after this lease; null once it is done.
   */
  private @Nullable Key searchedThrough = Key.of("");

  /** Whether the scheduled deletes last stopped at their limit, so that more may be due. */
  private boolean stoppedAtLimit;

  private long clientsActiveUntilNanos = Long.MIN_VALUE;

  public Expirer(
      Store store,
      Detachments detachments,
      ClusterClock clock,
      LeaderLimits limits,
      Deletes deletes) {
    this.store = store;
    this.detachments = detachments;
    this.clock = clock;
    this.limits = limits;
    this.deletes = deletes;
  }

  private int maxPending() {
    return Math.min(MAX_PENDING, Math.max(1, limits.waitingWrites() / WAITING_WRITES_PER_DELETE));
  }

  /** Whether inherited keys without a lease may be left. */
  public boolean isSearching() {
    return searchedThrough != null;
  }

  /** Listings get as large a share of the pending writes as the schedule. */
  public boolean mayDeleteAhead() {
    return deletes.pendingKeys() < 2 * maxPending();
  }

  /**
   * Deletes the values that expired first, and leaves the rest for later calls. Call it every few
   * milliseconds to tens of milliseconds.
   */
  public void deleteDue(long nowNanos) {
    deleteOrphans(nowNanos);
    deleteScheduled(nowNanos);
  }

  /** A client's write has been appended. */
  public void onClientWrite(long nowNanos) {
    clientsActiveUntilNanos = nowNanos + CLIENTS_ACTIVE_NANOS;
  }

  /** Whether {@link #deleteMoreDue} may have anything to do. */
  public boolean hasBacklog() {
    return stoppedAtLimit;
  }

  /**
   * Continues a backlog between ticks, once most of the earlier deletes are confirmed. That keeps
   * the nodes busy without a pause, so it stops while clients write: each of their writes would
   * queue behind deletes. No follower may be far behind, or deletes with a small quorum would fill
   * a slow link.
   */
  public void deleteMoreDue(long nowNanos) {
    if (nowNanos >= clientsActiveUntilNanos
        && deletes.pendingKeys() <= maxPending() / 2
        && deletes.areFollowersWithin(LAG_FACTOR * maxPending(), nowNanos)) {
      deleteScheduled(nowNanos);
    }
  }

  private void deleteScheduled(long nowNanos) {
    int maxKeys = Math.max(0, maxPending() - deletes.pendingKeys());
    for (Key key : store.expiries().due(clock.millis(nowNanos), maxKeys)) {
      if (deletes.pendingKeys() < maxPending()) {
        deleteIfExpired(key, nowNanos);
      }
    }
    deleteDueWithGrace(nowNanos);
    stoppedAtLimit = deletes.pendingKeys() >= maxPending();
  }

  /** Reschedules each value that an outage has extended, so that later calls do not visit it. */
  private void deleteDueWithGrace(long nowNanos) {
    OutageHistory outages = store.outages();
    long timeMillis = clock.millis(nowNanos);
    int maxKeys = Math.max(0, maxPending() - deletes.pendingKeys());
    for (Key key : store.expiries().dueWithGrace(outages.writableMillis(), maxKeys)) {
      Entry value = store.newest(key);
      if (value != null && !outages.hasExpired(value, timeMillis)) {
        store.postponeExpiry(key, outages.expiryMillis(value, timeMillis));
      } else if (deletes.pendingKeys() < maxPending()) {
        deleteIfExpired(key, nowNanos);
      }
    }
  }

  /** A key outlasts its lease if an election loses a write with a quorum of 0, or is forced. */
  private void deleteOrphans(long nowNanos) {
    for (int i = 0; searchedThrough != null && i < MAX_SEARCHED_PER_CALL; i++) {
      Key lease = store.leases().leaseAfter(searchedThrough);
      if (lease != null
          && (deletes.pendingKeys() >= maxPending() || expire(lease, nowNanos) != null)) {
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
  public @Nullable Refusal deleteBeforeConditions(WriteRequest request, long nowNanos) {
    for (Change change : request.changes()) {
      boolean affected = change.reads() || detachments.mayHaveKeys(change.key());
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
  public @Nullable Refusal deleteIfExpired(Key key, long nowNanos) {
    Key lease = store.leaseOf(key);
    Refusal refusal = lease == null ? null : expire(lease, nowNanos);
    return refusal == null ? expire(key, nowNanos) : refusal;
  }

  /**
   * Unless the key has time left to live, deletes the keys attached to it, and its expired value.
   */
  private @Nullable Refusal expire(Key key, long nowNanos) {
    Entry value = store.newest(key);
    if (value instanceof Entry.Expiring
        && !store.outages().hasExpired(value, clock.millis(nowNanos))) {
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
          deletes.append(
              key, keys.subList(from, Math.min(keys.size(), from + MAX_PER_WRITE)), nowNanos);
    }
    return refusal;
  }
}
