package io.quorate.core.write;

import io.quorate.core.replicate.Followers;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;

/**
 * Decides whether a write fits into the leader's store. A nearly full store drops the tombstones
 * that a dead follower lacks, but a snapshot in progress holds them back. Those tombstones have a
 * reserve beyond the store's limit, so that they take no space from clients.
 */
final class StoreSpace {
  private final Store store;
  private final Followers followers;
  private final LeaderLimits limits;

  /** By how much the latest write that did not fit would have grown the store; 0 before any. */
  private long refusedGrowthBytes;

  StoreSpace(Store store, Followers followers, LeaderLimits limits) {
    this.store = store;
    this.followers = followers;
    this.limits = limits;
  }

  boolean fits(long growthBytes) {
    // The tombstones of a snapshot that has ended are dropped over several ticks.
    boolean usesReserve = isHeldBack() || store.sizeBytes() > limits.storeBytes();
    long reservedBytes =
        usesReserve ? Math.min(store.tombstoneBytes(), limits.tombstoneReserveBytes()) : 0;
    return growthBytes <= 0
        || store.sizeBytes() - reservedBytes + growthBytes <= limits.storeBytes();
  }

  void onRefused(long growthBytes) {
    refusedGrowthBytes = growthBytes;
  }

  /** Whether the latest write that did not fit would be refused again. */
  boolean isStillFull() {
    return !fits(refusedGrowthBytes);
  }

  /** Whether a snapshot must start over, because clients need the space of its tombstones. */
  boolean isTakenBySnapshot() {
    long reserveBytes = limits.tombstoneReserveBytes();
    return isHeldBack()
        && limits.excessTombstones(store) > 0
        && store.tombstoneBytes() > reserveBytes
        && !fits(Math.max(refusedGrowthBytes, reserveBytes));
  }

  /** Tombstones are dropped in order, so the oldest holds back all others. */
  private boolean isHeldBack() {
    Entry.Tombstone oldest = store.tombstoneList().oldest();
    return oldest != null && followers.isNeededBySnapshot(oldest.version());
  }
}
