package io.quorate.core.identity;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster whose member last contacted this node while the node was empty. The configured nodes
 * may all have lost their disks while nodes that were added later still have the data. A new
 * cluster at the configured addresses would then report confirmed writes as absent.
 */
public final class ExistingCluster {

  private List<String> urls = List.of();

  /** When {@link #urls} stops applying, unless a member makes contact again. */
  private long expiryNanos;

  /** A node with data and this membership has made contact. */
  public void onContact(Membership members, long newExpiryNanos) {
    urls = members.withoutRemoved().urls();
    expiryNanos = newExpiryNanos;
  }

  /**
   * Why these nodes must not found a cluster, worded to follow this node's name; null if they may.
   * A member that is among the founders is no reason, because the pre-vote shows its data.
   */
  public @Nullable String conflictWith(Membership founders, long nowNanos) {
    List<String> others =
        urls.stream().filter(url -> founders.find(url) == JointConfig.NO_NODE).toList();
    return others.isEmpty() || nowNanos >= expiryNanos
        ? null
        : "is empty, but belongs to a running cluster with "
            + String.join(",", others)
            + ": if that cluster has no leader, force a promotion there; to start a new one, stop those nodes";
  }
}
