package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.RequestId;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.store.ReceiptReserve;
import io.quorate.core.store.Receipts;
import io.quorate.core.store.Store;
import java.util.List;

/** Checks that what the leader sends fits on this node's disk and in its store. */
public final class Capacity {

  /** The result of a check. */
  public enum Fit {
    FITS,
    /** The log lacks the capacity now, but more is coming. */
    BUSY,
    /** The disk or the store is full. */
    FULL
  }

  private final NodeState state;

  /** The store's size limit while another node leads. */
  private final long storeBytes;

  /** An install in place evicts old entries above this size. At most {@link #storeBytes}. */
  private long evictAboveBytes;

  Capacity(NodeState state, long storeBytes) {
    this.state = state;
    this.storeBytes = storeBytes;
    this.evictAboveBytes = storeBytes;
  }

  /**
   * Lets an install in place evict old entries from this size on, if the store's limit is higher.
   */
  public void evictAbove(long bytes) {
    evictAboveBytes = Math.min(bytes, storeBytes);
  }

  /**
   * Whether the mutations fit on the disk and in the store, if necessary after evicting entries. An
   * empty list always fits, so even a full node can enter an epoch if it lacks nothing.
   */
  public Fit check(List<Mutation> mutations) {
    Fit onDisk = checkDisk(mutations);
    if (onDisk != Fit.FITS || mutations.isEmpty()) {
      return onDisk;
    }
    evictFor(mutations);
    return fitsInStore(mutations, storeBytes) ? Fit.FITS : Fit.FULL;
  }

  /**
   * As {@link #check(List)}, for an append, whose receipts must fit too. A snapshot's need not: a
   * node drops expired receipts only once it has entered the epoch, and so might never enter it.
   */
  public Fit checkAppend(List<Mutation> mutations) {
    Fit fit = check(mutations);
    return fit == Fit.FITS && !receiptsFit(mutations) ? Fit.FULL : fit;
  }

  /**
   * Whether a snapshot chunk fits. For a full snapshot, the first chunk and all staged chunks
   * always fit in memory, because an in-place install can evict old entries. The first chunk also
   * waits for the {@link RollbackGuard}.
   */
  public Fit check(SnapshotChunk chunk) {
    Fit saved = chunk.number() == 0 ? state.rollbackGuard().check(chunk.head()) : Fit.FITS;
    if (saved != Fit.FITS) {
      return saved;
    }
    List<Mutation> mutations = chunk.mutations();
    SnapshotInstall arriving = state.incoming().install();
    boolean mayEvict = arriving != null && arriving.expects(chunk) && arriving.mayEvict();
    return mayEvict || !chunk.head().isFull() ? check(mutations) : checkDisk(mutations);
  }

  private Fit checkDisk(List<Mutation> mutations) {
    if (mutations.isEmpty() || state.disk().freeBytes() > Mutation.sizeBytes(mutations)) {
      return Fit.FITS;
    }
    return state.disk().isFull() ? Fit.FULL : Fit.BUSY;
  }

  /** Only growth is charged, so mutations that do not enlarge the store fit however full it is. */
  private boolean fitsInStore(List<Mutation> mutations, long limitBytes) {
    long free = Math.max(0, limitBytes - state.store().sizeBytes());
    return Store.maxGrowthBytes(mutations.size(), Mutation.sizeBytes(mutations)) <= free
        || state.store().growthBytes(mutations) <= free;
  }

  /**
   * Keeps a leader with a larger heap from filling this node's with receipts. The reserve is twice
   * a leader's, because a follower forgets receipts only after its leader.
   */
  private boolean receiptsFit(List<Mutation> mutations) {
    Store store = state.store();
    long bytes = 0;
    for (Mutation mutation : mutations) {
      Receipt receipt = mutation.attributes().receipt();
      if (receipt != null
          && receipt.id() instanceof RequestId.Text
          && store.receipts().find(receipt.id()) == null) {
        bytes += Receipts.sizeBytes(receipt.id(), mutation.key(), receipt.itemBytes());
      }
    }
    long reserveBytes = 2 * ReceiptReserve.bytesFor(storeBytes);
    return bytes == 0 || ReceiptReserve.fits(bytes, store, storeBytes, reserveBytes);
  }

  /**
   * During an in-place install, evicts keys that the snapshot has not sent until these mutations
   * fit.
   */
  void evictFor(List<Mutation> mutations) {
    SnapshotInstall arriving = state.incoming().install();
    if (arriving != null
        && arriving.mayEvict()
        && isRestartedInFull(arriving)
        && !fitsInStore(mutations, evictAboveBytes)) {
      arriving.evict(state.store(), evictAboveBytes - state.store().sizeBytes(mutations));
    }
  }

  /**
   * Whether the leader would send a full snapshot if it had to start again. An incremental one
   * would not restore the evicted keys.
   */
  private boolean isRestartedInFull(SnapshotInstall arriving) {
    long through = state.applied().through();
    return arriving.replacesAll() || through == 0 || through < arriving.head().tombstoneFloor();
  }
}
