package io.quorate.node.config;

import io.quorate.core.data.Membership;
import io.quorate.core.data.JointConfig;
import io.quorate.core.state.NodeState;
import io.quorate.replication.api.HttpUrl;
import io.quorate.replication.api.Role;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Compares the nodes that a data directory has stored with those that the variables name. */
public final class StoredMembers {

  private static final Logger LOG = LoggerFactory.getLogger(StoredMembers.class);

  private StoredMembers() {}

  /** Whether the configured list is ignored for its length, and with it the write quorum. */
  public static boolean ignoresList(NodeConfig config, NodeState state) {
    Membership stored = state.isUninitialised() ? null : state.membership();
    return stored != null
        && stored.config().epoch() == 0
        && stored.others().size() != config.followerUrls().size();
  }

  /**
   * Returns why the node must not start with these variables, and logs those that are ignored.
   *
   * @param nodeUrl where other nodes reach this one
   */
  public static Optional<String> check(NodeConfig config, String nodeUrl, NodeState state) {
    Membership stored = state.membership();
    if (stored == null
        || stored.isRemoved()
        || state.isUninitialised()
        || state.cluster().get().isFreshlyRestored()) {
      return Optional.empty();
    }
    // A URL made from the host name may be the same on all machines.
    String misplaced = config.nodeUrl().isPresent() ? stored.misplacedAt(nodeUrl) : null;
    if (misplaced != null) {
      return Optional.of("DATA_DIR: this node " + misplaced);
    }
    List<String> others = stored.withoutGone().others();
    if (config.role() == Role.LEADER && config.followerUrls().isEmpty() && !others.isEmpty()) {
      // Its default write quorum would be 0, and the cluster would take that over.
      return Optional.of(
          "FOLLOWER_URLS: is not set, but DATA_DIR belongs to a cluster with "
              + String.join(",", others)
              + "; set it again, or start this node without ROLE");
    }
    if (others.isEmpty() && !config.followerUrls().isEmpty()) {
      return Optional.of(
          "DATA_DIR belongs to a node without followers, which stays alone; to give it followers, make a backup and restore it on all nodes");
    }
    List<String> followers = config.followerUrls().stream().map(HttpUrl::toString).toList();
    boolean listDiffers =
        config.role() == Role.LEADER && stored.config().epoch() == 0 && !stored.hasOthers(followers);
    if (listDiffers || (config.nodeUrl().isPresent() && stored.find(nodeUrl) == JointConfig.NOBODY)) {
      LOG.warn(
          "DATA_DIR has the nodes {}, and NODE_URL, CLUSTER_URLS or FOLLOWER_URLS names others; {}",
          String.join(",", stored.urls()),
          stored.config().epoch() == 0
              ? "the first node's list counts once all nodes respond there with their data; add and remove nodes with the command members"
              : "the stored ones count, because nodes were added or removed; to move all nodes, make a backup and restore it at the new addresses");
    }
    return Optional.empty();
  }
}
