package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.SnapshotChunk;
import io.quorate.core.store.Store;
import java.util.List;

/** Checks that a node's disk and memory have room for what its leader sends. */
public final class Capacity {

  private final NodeState state;

  /** Limit of the store while another node leads. */
  private final long storeBytes;

  Capacity(NodeState state, long storeBytes) {
    this.state = state;
    this.storeBytes = storeBytes;
  }

  /**
   * Whether disk and memory have room for what the leader sends. An empty list always fits, so even
   * a full node can enter an epoch if it lacks nothing.
   */
  public boolean isFor(List<Mutation> mutations) {
    long bytes = sizeBytes(mutations);
    if (bytes > 0 && state.disk().freeBytes() > bytes) {
      make(mutations);
      return fits(mutations);
    }
    return bytes == 0;
  }

  /**
   * The same for a chunk of a snapshot. For a full snapshot, the first chunk always fits into
   * memory, and so does all that is staged: once it is installed in place, old entries are dropped
   * to make room.
   */
  public boolean isFor(SnapshotChunk chunk) {
    List<Mutation> shown = chunk.mutations();
    SnapshotInstall arriving = state.incoming().install();
    boolean goesOn = arriving != null && arriving.awaits(chunk) && arriving.mayMakeRoom();
    if (goesOn || !chunk.head().isFull()) {
      return isFor(shown);
    }
    long bytes = sizeBytes(shown);
    return bytes == 0 || state.disk().freeBytes() > bytes;
  }

  private static long sizeBytes(List<Mutation> mutations) {
    long bytes = 0;
    for (Mutation mutation : mutations) {
      bytes += mutation.sizeBytes();
    }
    return bytes;
  }

  /**
   * Mutations that replace others may need no more room than those. Mutations that do not make the
   * store grow fit however full it is.
   */
  private boolean fits(List<Mutation> mutations) {
    long free = Math.max(0, storeBytes - state.store().sizeBytes());
    return sizeBytes(mutations) <= free || state.store().growthBytes(mutations) <= free;
  }

  /**
   * While a snapshot is installed in place, drops as many keys that it has not shown as these
   * mutations need room.
   */
  void make(List<Mutation> mutations) {
    SnapshotInstall arriving = state.incoming().install();
    if (arriving != null
        && arriving.mayMakeRoom()
        && isRestartedInFull(arriving)
        && !fits(mutations)) {
      arriving.makeRoom(state.store(), storeBytes - Store.sizeBytes(mutations));
    }
  }

  /**
   * Whether the leader, if it has to start again, sends a full snapshot. One with only the newer
   * writes would not restore the dropped keys.
   */
  private boolean isRestartedInFull(SnapshotInstall arriving) {
    long through = state.applied().through();
    return arriving.replacesAll() || through == 0 || through < arriving.head().tombstoneFloor();
  }
}
