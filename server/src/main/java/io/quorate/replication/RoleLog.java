package io.quorate.replication;

import io.quorate.core.Node;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Membership;
import io.quorate.core.state.ElectionQuorum;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs that the node leads, or why it does not serve although it is leader or candidate. */
final class RoleLog {

  private static final Logger LOG = LoggerFactory.getLogger(RoleLog.class);

  private static final long OBSTACLE_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** There is no obstacle. */
  private static final String NONE = "none";

  /** What was logged last; empty for a node that is neither leader nor candidate. */
  private String last = "";

  /** Whether the node was removed from its cluster when this last looked. */
  private boolean removed;

  private String loggedClusterId = "";

  /** When an obstacle was last logged. */
  private long loggedNanos = System.nanoTime() - OBSTACLE_PAUSE_NANOS;

  /** How many nodes may be lost, and what would allow more. */
  private static String elections(Node core) {
    Membership members = core.state().membership();
    int nodes = members == null ? 1 : members.config().size();
    int least = core.minWriteQuorum();
    int lost = nodes - ElectionQuorum.needed(nodes - 1, least);
    boolean more = lost < nodes - ElectionQuorum.needed(nodes - 1, nodes);
    return lost
        + " of "
        + nodes
        + " nodes may be lost before none can be "
        + (core.view().automaticFailover() ? "elected" : "promoted")
        + (more
            ? "; a higher MIN_WRITE_QUORUM than " + least + " allows more, but no write with less"
            : "");
  }

  /** Call this after each change: logs what has changed, obstacles at most once a second. */
  void note(Node core, @Nullable String clusterId, long nowNanos) {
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
    boolean leadsOrAsks = core.leader() != null || core.role().isCandidate();
    String now =
        !leadsOrAsks ? "" : core.servingState().isServing() ? NONE : core.servingState().describe();
    if (now.equals(last)) {
      return;
    }
    if (now.equals(NONE)) {
      EpochState epochState = core.state().epochState();
      LOG.info(
          "leading with epoch {} from version {} on; {}{}",
          epochState.leadership().epoch(),
          epochState.base(),
          elections(core),
          epochState.unclean() ? "; confirmed writes may have been lost before it" : "");
    } else if (!now.isEmpty()) {
      if (nowNanos - loggedNanos < OBSTACLE_PAUSE_NANOS) {
        return;
      }
      loggedNanos = nowNanos;
      LOG.warn("not leading: {}", now);
    }
    last = now;
  }
}
