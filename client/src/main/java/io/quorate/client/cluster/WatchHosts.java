package io.quorate.client.cluster;

import io.quorate.client.cluster.Router.Route;
import io.quorate.client.http.JsonObject;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The nodes that could take a watch which one node has refused.
 *
 * @param routes the best first
 * @param complete false if a node is missing that the leader has not lost
 */
public record WatchHosts(List<Route> routes, boolean complete) {
  /**
   * One route to each other node that hears from a leader. A node that is cut off would accept the
   * watch, and deliver nothing. Nodes that are up to date come first, and then the least busy.
   */
  static WatchHosts rank(List<NodeReport> reports, Route refused) {
    NodeReport leader =
        reports.stream().filter(NodeReport::isServingLeader).findFirst().orElse(null);
    Set<String> taken = new HashSet<>();
    for (NodeReport node : reports) {
      if (node.url().equals(refused.url())) {
        taken.add(node.id());
      }
    }
    List<Route> routes =
        reports.stream()
            .filter(node -> node.isServingLeader() || (node.knowsLeader() && !isLost(node, leader)))
            .sorted(
                Comparator.comparing((NodeReport node) -> isBehind(node, leader))
                    .thenComparingLong(node -> node.status().getLong("watchers", 0)))
            .filter(node -> taken.add(node.id()))
            .map(Router::routeTo)
            .toList();
    return new WatchHosts(routes, leader != null && taken.containsAll(reachedFollowers(leader)));
  }

  private static List<String> reachedFollowers(NodeReport leader) {
    return leader.status().getObjects("followers").stream()
        .filter(follower -> !follower.has("down_ms"))
        .map(follower -> follower.getString("id", ""))
        .toList();
  }

  private static boolean isLost(NodeReport node, @Nullable NodeReport leader) {
    JsonObject reported = leader == null ? null : leader.follower(node.id());
    return reported != null && reported.has("down_ms");
  }

  private static boolean isBehind(NodeReport node, @Nullable NodeReport leader) {
    JsonObject reported = leader == null ? null : leader.follower(node.id());
    return reported != null && !reported.getString("state", "").equals("streaming");
  }
}
