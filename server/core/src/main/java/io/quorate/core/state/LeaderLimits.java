package io.quorate.core.state;

import io.quorate.core.store.ReceiptReserve;
import io.quorate.core.store.Store;

/**
 * A leader's resource limits and timer intervals.
 *
 * @param storeBytes approximate limit of the store; puts that would exceed it are refused
 * @param backlogBytes the newest mutations kept for lagging followers
 * @param waitingWrites the maximum number of pending responses of writes, of those of reads, and of
 *     held writes
 * @param queuedWrites the maximum number of writes that wait for their condition
 * @param pendingBytes the heap that unfinished requests may retain, see {@link RequestBudget}
 * @param overdueWrites the maximum number of writes that are stuck or have timed out; above it,
 *     writes that the streaming followers cannot confirm are refused
 * @param windowVersions the maximum number of unacknowledged mutations per follower
 * @param windowBytes the maximum bytes of such mutations
 * @param totalWindowBytes the same for all followers together
 * @param chunkBytes approximate bytes of mutations in one snapshot chunk
 * @param tombstones tombstones kept for lagging followers; fewer if the store is nearly full
 * @param receipts the maximum number of receipts; above it, writes with an idempotency key are
 *     refused
 * @param receiptReserveBytes see {@link ReceiptReserve}
 * @param receiptMillis how long a receipt is kept
 * @param linkTimeoutNanos a follower that is silent for this long is considered unreachable
 * @param heartbeatNanos the heartbeat interval, and the initial backoff after a failure
 * @param heartbeatMaxNanos the maximum backoff between attempts to reach a follower
 */
public record LeaderLimits(
    long storeBytes,
    long backlogBytes,
    int waitingWrites,
    int queuedWrites,
    long pendingBytes,
    int overdueWrites,
    int windowVersions,
    long windowBytes,
    long totalWindowBytes,
    int chunkBytes,
    int tombstones,
    int receipts,
    long receiptReserveBytes,
    long receiptMillis,
    long linkTimeoutNanos,
    long heartbeatNanos,
    long heartbeatMaxNanos) {

  /** The store is nearly full above this fraction of its limit. */
  private static final double NEARLY_FULL = 0.9;

  private static final int TOMBSTONE_RESERVE_DIVISOR = 32;

  /** The limits of a leader that divides {@link #totalWindowBytes} among this many followers. */
  public LeaderLimits forFollowers(int followers) {
    return new LeaderLimits(
        storeBytes,
        backlogBytes,
        waitingWrites,
        queuedWrites,
        pendingBytes,
        overdueWrites,
        windowVersions,
        Math.min(windowBytes, totalWindowBytes / Math.max(1, followers)),
        totalWindowBytes,
        chunkBytes,
        tombstones,
        receipts,
        receiptReserveBytes,
        receiptMillis,
        linkTimeoutNanos,
        heartbeatNanos,
        heartbeatMaxNanos);
  }

  /** How far tombstones that a snapshot holds back may take the store beyond its limit. */
  public long tombstoneReserveBytes() {
    return storeBytes / TOMBSTONE_RESERVE_DIVISOR;
  }

  /** How many tombstones exceed the limit; all of them if the store is nearly full. */
  public long excessTombstones(Store store) {
    long bytes = store.sizeBytes() + Store.TOMBSTONE_OVERHEAD_BYTES * store.tombstones();
    return bytes > NEARLY_FULL * storeBytes
        ? store.tombstones()
        : Math.max(0, store.tombstones() - tombstones);
  }
}
