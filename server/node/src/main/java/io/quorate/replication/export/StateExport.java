package io.quorate.replication.export;

import io.netty.channel.EventLoop;
import io.quorate.core.Node;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.UnsecuredStart;
import io.quorate.memory.MemoryShare;
import io.quorate.process.Background;
import io.quorate.replication.api.SnapshotStream;

/** Serves this node's state as snapshots. Owned by the core's loop. */
public final class StateExport {

  /** Lower bound of the limit on bytes that may be overwritten while a snapshot is read. */
  private static final long MIN_OVERWRITE_LIMIT_BYTES = 64L << 20;

  private final EventLoop loop;
  private final Node core;
  private final int minWriteQuorum;
  private final UnsecuredStart unsecuredStart;
  private final SnapshotBarrier barrier;
  private final Background background = new Background("snapshot");

  /**
   * @param minWriteQuorum the cluster's minimum write quorum
   * @param unsecuredStart the mark that the snapshots get
   */
  public StateExport(EventLoop loop, Node core, int minWriteQuorum, UnsecuredStart unsecuredStart) {
    this.loop = loop;
    this.core = core;
    this.minWriteQuorum = minWriteQuorum;
    this.unsecuredStart = unsecuredStart;
    this.barrier = new SnapshotBarrier(loop, this::isAtOneVersion);
  }

  /** A stream that has not begun. Any thread may call. */
  public SnapshotStream stream() {
    long limitBytes = Math.max(MIN_OVERWRITE_LIMIT_BYTES, MemoryShare.heapBytes() / 8);
    return new StateStream(
        loop, background, barrier, core.store(), this::head, this::mayBeBehind, limitBytes);
  }

  /** Call this whenever the state may have changed, and every few milliseconds. */
  public void poll(long nowNanos) {
    barrier.poll(nowNanos);
  }

  /** Ends all waits for a snapshot to begin. */
  public void stop(long nowNanos) {
    barrier.stop(nowNanos);
  }

  /**
   * Whether the node holds every write through the last version that it has seen, and nothing else.
   * A leader assigns the versions itself, and entered its epoch with every write through its base;
   * one that does not serve yet may hold less than others. A follower must have no gaps: a node
   * that begins an epoch from the snapshot would treat the missing writes as applied. Without a
   * leader nothing fills the gaps, so the node sends what it has, and the head lists them.
   */
  private boolean isAtOneVersion() {
    NodeState state = core.state();
    if (isLeaderless()) {
      return true;
    }
    if (core.role() instanceof LeaderRole leading) {
      return leading.handle().servingState().isServing();
    }
    return core.isCaughtUp()
        && state.isIntact()
        && core.state().appliedVersion() == core.state().lastVersion();
  }

  private boolean mayBeBehind() {
    return isLeaderless() || core.mayBeSuperseded(System.nanoTime());
  }

  private boolean isLeaderless() {
    return core.isLeaderlessWithData(System.nanoTime());
  }

  private SnapshotFile.Head head() {
    return SnapshotFile.Head.ofBackup(
        core.process().incarnation(), minWriteQuorum, core.state().head(), unsecuredStart);
  }
}
