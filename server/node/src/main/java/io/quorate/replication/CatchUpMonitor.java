package io.quorate.replication;

import io.quorate.core.data.Membership;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.SnapshotInstall;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Detects a follower that gets its leader's heartbeats, but not the writes that they announce.
 * Owned by the core's loop; any thread may call {@link #problem}.
 */
public final class CatchUpMonitor {
  private static final int LINK_TIMEOUTS = 5;

  /**
   * How far a follower is.
   *
   * @param leaderEpoch the epoch of the leader that the node follows
   * @param chunk the next chunk of the incoming snapshot; 0 if there is none
   */
  record Position(long leaderEpoch, long appliedVersion, int chunk) {
    /** A snapshot that begins again is no progress until it gets further than before. */
    boolean isBeyond(Position earlier) {
      return leaderEpoch != earlier.leaderEpoch
          || appliedVersion != earlier.appliedVersion
          || chunk > earlier.chunk;
    }
  }

  private final long timeoutNanos;
  private final LongSupplier receivedBytes;
  private final long maxRequestBytes;

  /** Null unless the latest heartbeat announced writes that this node lacks. */
  private @Nullable Position furthest;

  private long bytesAtFurthest;
  private long bytesAtHeartbeat;
  private long progressNanos;
  private volatile @Nullable String problem;

  /**
   * @param receivedBytes counts the bytes of large requests from peers as they arrive
   * @param maxRequestBytes more bytes than this without a new position are repeated transfers
   */
  public CatchUpMonitor(long linkTimeoutNanos, LongSupplier receivedBytes, long maxRequestBytes) {
    this.timeoutNanos = LINK_TIMEOUTS * linkTimeoutNanos;
    this.receivedBytes = receivedBytes;
    this.maxRequestBytes = maxRequestBytes;
  }

  /** Handles a heartbeat of the leader that this node follows. */
  void onHeartbeat(LeaderHeartbeat heartbeat, NodeState state, long nowNanos) {
    SnapshotInstall install = state.incoming().install();
    Membership members = state.membership();
    onHeartbeat(
        new Position(
            heartbeat.leadership().epoch(),
            state.appliedVersion(),
            install == null ? 0 : install.nextNumber()),
        heartbeat.progress().lastVersion(),
        members == null ? 0 : members.maxDelayNanos(),
        nowNanos);
  }

  /**
   * @param delayNanos the longest delay that the leader injects
   */
  void onHeartbeat(Position position, long leaderVersion, long delayNanos, long nowNanos) {
    long bytes = receivedBytes.getAsLong();
    if (furthest == null || position.isBeyond(furthest)) {
      furthest = position.appliedVersion() < leaderVersion ? position : null;
      bytesAtFurthest = bytes;
      progressNanos = nowNanos;
    } else if (bytes > bytesAtHeartbeat && bytes - bytesAtFurthest <= maxRequestBytes) {
      progressNanos = nowNanos;
    }
    bytesAtHeartbeat = bytes;
    long stalledNanos = nowNanos - progressNanos;
    problem =
        stalledNanos <= timeoutNanos + delayNanos
            ? null
            : "catching up with the leader has made no progress for "
                + TimeUnit.NANOSECONDS.toSeconds(stalledNanos)
                + " s, at version "
                + position.appliedVersion()
                + " of "
                + leaderVersion
                + ": check the link, and this node's problem in the leader's status";
  }

  /** Describes the stall; null if there is none. */
  public @Nullable String problem() {
    return problem;
  }
}
