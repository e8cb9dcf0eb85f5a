package io.quorate.it.client;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.node.Relay;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Three nodes whose IDs and URLs name their proxies, so no client can learn a way around those. */
final class ProxiedCluster implements Cluster, AutoCloseable {
  private final List<Relay> proxies = new ArrayList<>();
  private final List<NodeHandle> followers;
  private final NodeHandle leader;

  ProxiedCluster(Nodes nodes, ClusterPlan plan, Function<String, Relay.Action> faults)
      throws IOException {
    followers =
        List.of(
            start(nodes.unstarted("follower-1", plan), plan.variablesOfFollower(), faults),
            start(nodes.unstarted("follower-2", plan), plan.variablesOfFollower(), faults));
    leader = start(nodes.unstarted("leader", plan), plan.variablesOfLeader(urls()), faults);
  }

  private NodeHandle start(
      ProcessNode node, Map<String, String> variables, Function<String, Relay.Action> faults)
      throws IOException {
    var proxy = new Relay(node.url(), faults);
    proxies.add(proxy);
    node.setVariables(variables);
    node.setVariables(
        Map.of("NODE_ID", URI.create(proxy.url()).getAuthority(), "NODE_URL", proxy.url()));
    node.start();
    return node;
  }

  List<String> urls() {
    return proxies.stream().map(Relay::url).toList();
  }

  @Override
  public NodeHandle leader() {
    return leader;
  }

  @Override
  public List<NodeHandle> followers() {
    return followers;
  }

  @Override
  public void close() throws IOException {
    for (Relay proxy : proxies) {
      proxy.close();
    }
  }
}
