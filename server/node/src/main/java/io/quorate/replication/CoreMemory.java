package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.handle.ReplicatorHandle;
import io.quorate.core.role.RoleState.LeaderRole;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.memory.MemoryPlan;
import io.quorate.memory.MemoryPlan.Limit;
import io.quorate.memory.NodeMemory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the core within the {@link MemoryPlan}, and leaves the rest of the shared heap to clients.
 * Each part gets a share of what those before it leave: the store, the snapshots for followers,
 * backups, the history, and unfinished requests. Owned by the core's loop.
 */
final class CoreMemory {

  private static final Logger LOG = LoggerFactory.getLogger(CoreMemory.class);

  private final Node core;
  private final NodeMemory memory;
  private final MemoryPlan plan;
  private final LeaderLimits limits;

  /**
   * @param limits what holds where memory is not short
   */
  CoreMemory(Node core, NodeMemory memory, LeaderLimits limits) {
    this.core = core;
    this.memory = memory;
    this.plan = memory.plan();
    this.limits = limits;
  }

  NodeMemory memory() {
    return memory;
  }

  /** Call this at each tick, between two steps of the core. */
  void rebalance(long nowNanos) {
    NodeState state = core.state();
    long storeBytes = state.store().heapBytes();
    long requestBytes = core.budget().usedBytes();
    long configuredAccountBytes = memory.configuredBytes();
    long configuredRequestBytes = plan.configured().contains(Limit.REQUESTS) ? requestBytes : 0;
    long taken = storeBytes + configuredAccountBytes + configuredRequestBytes;

    // During an install in place, a follower holds old entries beside a full set of new ones.
    long growthBytes = plan.spareBytes(taken) / 2;
    state
        .capacity()
        .evictAbove(Math.max(limits.storeBytes(), state.store().sizeBytes() + growthBytes));
    taken += limitTransfers(plan.transferBytes(taken), nowNanos);

    state.store().limitCopies(plan.backupBytes(taken));
    taken += state.store().copiedBytes();

    long historyBytes = plan.historyBytes(taken);
    long stagedBytes = state.incoming().stagedHeapBytes();
    state.incoming().setHeapLimit(historyBytes);
    state.history().shrinkTo(historyBytes - stagedBytes);
    taken += stagedBytes + state.history().heapBytes();

    core.budget().setLimit(Math.min(limits.pendingBytes(), plan.requestBytes(taken)));
    taken += requestBytes - configuredRequestBytes;

    memory.setCoreBytes(taken - configuredAccountBytes);
  }

  /** Returns the heap that the snapshots for followers retain afterwards. */
  private long limitTransfers(long maxBytes, long nowNanos) {
    if (!(core.role() instanceof LeaderRole leading)) {
      return 0;
    }
    ReplicatorHandle replicator = leading.handle().replicator();
    long bytes = replicator.limitSnapshots(maxBytes);
    if (bytes <= maxBytes) {
      return bytes;
    }
    LOG.warn(
        "a snapshot for a follower starts over, because the writes since it began take {} bytes"
            + " of memory; if this recurs, write less or increase the heap",
        bytes);
    core.failStop().run(() -> replicator.abandonLargestSnapshot(nowNanos));
    return replicator.limitSnapshots(maxBytes);
  }
}
