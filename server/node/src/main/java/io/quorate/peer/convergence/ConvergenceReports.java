package io.quorate.peer.convergence;

import io.quorate.core.compare.Difference;
import io.quorate.core.compare.Digest;
import io.quorate.core.compare.Findings;
import io.quorate.core.compare.NodeFindings;
import io.quorate.core.view.FollowerView;
import io.quorate.peer.convergence.Convergence.FollowerDigest;
import io.quorate.peer.convergence.DigestFormat.BucketSums;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Words the findings of a comparison for clients. */
final class ConvergenceReports {

  private ConvergenceReports() {}

  /**
   * @param wholeStores by node, the digests of followers whose ranges were not all compared
   */
  static Convergence of(
      ComparedCluster cluster,
      long version,
      Findings findings,
      Map<Integer, BucketSums> wholeStores) {
    Digest own = findings.nodes().get(Findings.LEADER).digest();
    List<FollowerDigest> followers = new ArrayList<>();
    List<String> notCompared = new ArrayList<>();
    for (int node = 1; node < findings.nodes().size(); node++) {
      String id = cluster.idOf(node);
      NodeFindings found = findings.nodes().get(node);
      BucketSums whole = wholeStores.get(node);
      boolean equal = found.unlikeLeader().isEmpty();
      if (found.skipped() == null) {
        followers.add(
            new FollowerDigest(
                id, found.appliedVersion(), found.digest().keys(), found.digest().hex(), equal));
      } else {
        FollowerView view = cluster.leader().followers().views(System.nanoTime()).get(node - 1);
        Long applied = view.connected() ? (Long) view.acknowledgedVersion() : null;
        Boolean equalSoFar = equal ? null : Boolean.FALSE;
        followers.add(
            whole == null
                ? new FollowerDigest(id, applied, null, null, equalSoFar)
                : new FollowerDigest(
                    id, whole.appliedVersion(), whole.keys(), whole.digest(), equalSoFar));
        notCompared.add(id + " " + found.skipped());
      }
    }
    Boolean converged = true;
    String reason = null;
    if (followers.stream().anyMatch(follower -> Boolean.FALSE.equals(follower.equal()))) {
      converged = false;
      reason = "followers have different data than the leader";
    } else if (!notCompared.isEmpty()) {
      converged = null;
      reason = String.join("; ", notCompared);
    }
    return new Convergence(
        converged,
        version,
        cluster.leader().leadership().epoch(),
        own.keys(),
        own.hex(),
        followers,
        findings.differences().stream().map(difference -> describe(cluster, difference)).toList(),
        reason);
  }

  private static Convergence.Difference describe(ComparedCluster cluster, Difference difference) {
    Map<String, @Nullable String> versions = new LinkedHashMap<>();
    difference
        .held()
        .forEach(
            (node, held) ->
                versions.put(
                    cluster.idOf(node),
                    held.map(entry -> entry.revision().toString()).orElse(null)));
    return new Convergence.Difference(difference.key().toString(), versions);
  }

  /** The result for a leadership that has ended: unknown. */
  static Convergence ended(ComparedCluster cluster) {
    long epoch = cluster.leader().leadership().epoch();
    return new Convergence(
        null,
        cluster.leader().lastVersion(),
        epoch,
        0,
        null,
        cluster.links().stream()
            .map(link -> new FollowerDigest(link.nodeId(), null, null, null, null))
            .toList(),
        List.of(),
        "the leadership of epoch " + epoch + " has ended");
  }
}
