package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.client.http.NodeUrl;
import io.quorate.loadgen.engine.client.FollowerUrls;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster that a sweep measures.
 *
 * @param leader with its status before the sweep
 * @param delays the leader's own, which the sweep restores
 * @param ownCluster null unless the sweep started the cluster
 * @param roundTrips tracks no link of the sweep's own cluster
 */
public record QuorateCluster(
    LeaderSearch.Found leader,
    LinkDelays delays,
    @Nullable LocalCluster ownCluster,
    FollowerUrls urls,
    RoundTripTracker roundTrips) {

  /** The leader, then the followers whose keys can be read. */
  List<ListedReplica> replicas(HttpClient client, String prefix) {
    List<ListedReplica> replicas = new ArrayList<>();
    replicas.add(new ListedReplica(client, leader.url(), "leader", prefix));
    for (NodeStatus.Follower follower : leader.status().streamingFollowers()) {
      if (!urls.unreachable().contains(follower.url())) {
        replicas.add(new ListedReplica(client, urls.of(follower), follower.id(), prefix));
      }
    }
    return replicas;
  }

  List<NodeUrl> followers() {
    return leader.status().followers().stream().map(urls::of).toList();
  }
}
