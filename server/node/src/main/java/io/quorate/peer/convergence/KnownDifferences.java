package io.quorate.peer.convergence;

import io.quorate.core.compare.DifferingKeys;
import io.quorate.core.compare.Findings;
import io.quorate.core.compare.NodeFindings;
import io.quorate.core.compare.Standing;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The differences that a leader has found. One stays until a later pass disproves it, so a node
 * that is merely unreachable resolves no alert. Owned by the loop.
 */
public final class KnownDifferences {

  private static final Logger LOG = LoggerFactory.getLogger(KnownDifferences.class);

  private final ComparedCluster cluster;

  /** The leader is node 0, and follower f is node f + 1. */
  private final Map<Integer, Divergence> byNode = new HashMap<>();

  KnownDifferences(ComparedCluster cluster) {
    this.cluster = cluster;
  }

  void update(Findings findings) {
    for (int node = 0; node < findings.nodes().size(); node++) {
      Standing standing = findings.standingOf(node);
      if (node != Findings.LEADER && standing != Standing.UNCHANGED) {
        cluster.leader().targets().setDiverged(node - 1, standing == Standing.DIVERGED);
      }
      Divergence found = divergenceOf(node, findings);
      if (found != null) {
        if (!found.equals(byNode.put(node, found))) {
          LOG.warn("{}", found.withKeys());
        }
      } else if (standing == Standing.CLEARED) {
        byNode.remove(node);
      }
    }
  }

  private @Nullable Divergence divergenceOf(int node, Findings findings) {
    NodeFindings found = findings.nodes().get(node);
    if (!found.unlikeMajority().isEmpty()) {
      return Divergence.fromMajority(cluster.idOf(node), found.unlikeMajority());
    }
    if (found.unlikeLeader().isEmpty()
        || findings.standingOf(node) == Standing.CLEARED
        || found.unlikeLeader().equals(findings.nodes().get(Findings.LEADER).unlikeMajority())) {
      return null;
    }
    if (cluster.leader().targets().isDiverged(node - 1)) {
      // An earlier pass has reached more nodes.
      return Divergence.fromMajority(cluster.idOf(node), found.unlikeLeader());
    }
    return new Divergence(
        cluster.idOf(node), "the leader, with no majority for either,", found.unlikeLeader());
  }

  boolean any() {
    return !cluster.local().divergence().isEmpty() || !all().isEmpty();
  }

  /** Includes the followers that an earlier leader has found to differ. */
  public List<Divergence> all() {
    List<Divergence> all = new ArrayList<>();
    for (int node = 0; node <= cluster.links().size(); node++) {
      Divergence found = byNode.get(node);
      if (found != null) {
        all.add(found);
      } else if (node != Findings.LEADER && cluster.leader().targets().isDiverged(node - 1)) {
        all.add(Divergence.fromMajority(cluster.idOf(node), DifferingKeys.NONE));
      }
    }
    return all;
  }
}
