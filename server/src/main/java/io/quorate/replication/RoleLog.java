package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Membership;
import io.quorate.core.role.RoleState;
import io.quorate.core.state.ElectionQuorum;
import io.quorate.core.state.ServingState;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that the node leads, or why it does not serve although it is leader or candidate. */
final class RoleLog {

  private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

  private static final long WARNING_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The state that was logged last. */
  private ServingState last = ServingState.Basic.FOLLOWER;

  /** Whether the node was removed from its cluster at the last call. */
  private boolean removed;

  private String loggedClusterId = "";

  /** When a reason for not serving was last logged. */
  private long loggedNanos = System.nanoTime() - WARNING_INTERVAL_NANOS;

  /** Describes how many node failures an election tolerates, and how to tolerate more. */
  private static String faultTolerance(Node core) {
    Membership members = core.state().membership();
    int nodes = members == null ? 1 : members.config().size();
    int minWriteQuorum = core.minWriteQuorum();
    int tolerated = nodes - ElectionQuorum.needed(nodes - 1, minWriteQuorum);
    boolean canTolerateMore = tolerated < nodes - ElectionQuorum.needed(nodes - 1, nodes);
    return tolerated
        + " of "
        + nodes
        + " nodes may be lost before none can be "
        + (core.view().automaticFailover() ? "elected" : "promoted")
        + (canTolerateMore
            ? "; a higher MIN_WRITE_QUORUM than "
                + minWriteQuorum
                + " tolerates more failures, but rejects writes with a lower quorum"
            : "");
  }

  /**
   * Logs what has changed; a reason for not serving at most once a second. Call this after each
   * change.
   */
  void logChanges(Node core, @Nullable String clusterId, long nowNanos) {
    if (clusterId != null && !clusterId.equals(loggedClusterId)) {
      loggedClusterId = clusterId;
      LOG.info("this node belongs to cluster {}", clusterId);
    }
    if (core.view().removed() != removed) {
      removed = core.view().removed();
      LOG.warn(
          removed
              ? "this node was removed from its cluster: it serves nothing, and may be stopped"
              : "this node is in a cluster again");
    }
    boolean follower = core.role() instanceof RoleState.FollowerRole;
    ServingState state = follower ? ServingState.Basic.FOLLOWER : core.servingState();
    if (state.equals(last)) {
      return;
    }
    if (state.isServing()) {
      EpochState epochState = core.state().epochState();
      LOG.info(
          "leading with epoch {} from version {} on; {}{}",
          epochState.leadership().epoch(),
          epochState.startVersion(),
          faultTolerance(core),
          epochState.unclean() ? "; confirmed writes may have been lost before it" : "");
    } else if (!follower) {
      if (nowNanos - loggedNanos < WARNING_INTERVAL_NANOS) {
        return;
      }
      loggedNanos = nowNanos;
      LOG.warn("not leading: {}", state.describe());
    }
    last = state;
  }
}
