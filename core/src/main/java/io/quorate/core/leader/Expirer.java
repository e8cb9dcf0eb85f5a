package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Deletes expired values with replicated writes. Owned by {@link Leader}, which calls it only while
 * it serves.
 */
final class Expirer {
  /**
   * The maximum number of scheduled deletes that are pending at one time, so that clients' writes
   * never queue behind more.
   */
  private static final int MAX_PENDING = 1_000;

  /** Scheduled deletes take at most one in this many of the writes that may wait. */
  private static final int WAITING_WRITES_PER_DELETE = 4;

  private final Store store;
  private final AppendedWrites writes;
  private final Followers followers;
  private final MinimumQuorum minimum;
  private final Admission admission;
  private final ClusterClock clock;
  private final LeaderLimits limits;
  private final Consumer<Write> replicate;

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
    int maxKeys = Math.max(0, maxPending() - writes.pendingExpiries());
    for (Key key : store.expiries().due(clock.millis(nowNanos), maxKeys)) {
      deleteIfExpired(key, nowNanos);
    }
  }

  /**
   * Deletes the expired values that the request would read.
   *
   * @return why one of them cannot be deleted now; null if none is left
   */
  @Nullable Refusal deleteBeforeConditions(WriteRequest request, long nowNanos) {
    for (Change change : request.changes()) {
      Refusal refusal = change.reads() ? deleteIfExpired(change.key(), nowNanos) : null;
      if (refusal != null) {
        return refusal;
      }
    }
    return null;
  }

  /**
   * Deletes the key's newest value if it has expired.
   *
   * @return why the delete is refused; else null
   */
  @Nullable Refusal deleteIfExpired(Key key, long nowNanos) {
    if (!(store.newest(key) instanceof Entry.Expiring value)
        || value.expiresAtMillis() > clock.millis(nowNanos)) {
      return null;
    }
    int required = quorumFor(value);
    Refusal refusal = admission.refusal(required, nowNanos);
    if (refusal == null) {
      replicate.accept(writes.appendExpiry(key, required, nowNanos + limits.linkTimeoutNanos()));
    }
    return refusal;
  }

  /**
   * The quorum of the value's own write, as far as followers are streaming, and at least the
   * minimum.
   */
  private int quorumFor(Entry.Expiring value) {
    int reachable = Math.min(value.required(), followers.streaming());
    // A value from a single node's backup has a quorum of 0, although its write was promised.
    boolean restored = value.epoch() < writes.state().clusterIdentity().get().firstEpoch();
    return value.required() == 0 && !restored
        ? 0
        : Math.min(
            Math.max(reachable, Math.max(minimum.enforced(), minimum.fixed())), followers.size());
  }
}
