package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.replicate.Replicator;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.NodeState;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.NodeMemory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the core within the {@link MemoryPlan}, and leaves the rest of the shared heap to clients.
 * Each part gets a share of what those before it leave: the store, the snapshots for followers, the
 * history, unfinished requests, and backups. Owned by the core's loop.
 */
final class CoreMemory {

  private static final Logger LOG = LoggerFactory.getLogger(CoreMemory.class);

  private final Node core;
  private final NodeMemory memory;
  private final MemoryPlan plan;
  private final long maxRequestBytes;

  /**
   * @param maxRequestBytes the limit of unfinished requests where memory is not short
   */
  CoreMemory(Node core, NodeMemory memory, long maxRequestBytes) {
    this.core = core;
    this.memory = memory;
    this.plan = memory.plan();
    this.maxRequestBytes = maxRequestBytes;
  }

  NodeMemory memory() {
    return memory;
  }

  /** Call this at each tick, between two steps of the core. */
  void rebalance(long nowNanos) {
    NodeState state = core.state();
    long retained = state.store().heapBytes();
    retained += limitTransfers(plan.transferBytes(retained), nowNanos);

    long historyBytes = plan.historyBytes(retained);
    long stagedBytes = state.incoming().stagedHeapBytes();
    state.incoming().setHeapLimit(historyBytes);
    state.history().shrinkTo(historyBytes - stagedBytes);
    retained += stagedBytes + state.history().heapBytes();

    core.budget().setLimit(Math.min(maxRequestBytes, plan.requestBytes(retained)));
    retained += core.budget().usedBytes();

    state.store().limitCopies(plan.backupBytes(retained));
    memory.setCoreBytes(retained + state.store().copiedBytes());
  }

  /** Returns the heap that the snapshots for followers retain afterwards. */
  private long limitTransfers(long maxBytes, long nowNanos) {
    if (!(core.role() instanceof LeaderRole leading)) {
      return 0;
    }
    Replicator replicator = leading.leader().replicator();
    long bytes = replicator.snapshotHeapBytes();
    if (bytes <= maxBytes) {
      return bytes;
    }
    LOG.warn(
        "the snapshots for followers start over, because the writes since they began take {} bytes"
            + " of memory; if this recurs, write less or increase the heap",
        bytes);
    core.failStop().run(() -> replicator.abandonSnapshots(nowNanos));
    return 0;
  }
}
