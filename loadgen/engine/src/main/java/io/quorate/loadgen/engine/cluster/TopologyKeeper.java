package io.quorate.loadgen.engine.cluster;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Threads;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Gives each link of a local cluster its own delay, and sets the delays again when a new leader
 * lacks them. The first leader then takes the new one's place in the topology. A user who changes
 * the common delay ends this.
 */
public final class TopologyKeeper {

  private static final Duration POLL = Duration.ofMillis(500);

  private final HttpClient client;
  private final Topology topology;
  private final StopSignal stop;

  /** The first leader, then the follower behind each link of the topology. */
  private final List<NodeUrl> nodes;

  /** The incarnation of the last leader that got the delays. */
  private String configured = "";

  private TopologyKeeper(
      LocalCluster cluster, Topology topology, HttpClient client, StopSignal stop) {
    this.client = client;
    this.topology = topology;
    this.stop = stop;
    // Zones go by the order of the start, whichever node leads after a restart with data.
    nodes = cluster.urls();
  }

  /**
   * Sets the delays once. The cluster must have been started with {@link DelayRange#of(Topology)}.
   */
  public static TopologyKeeper apply(
      LocalCluster cluster, Topology topology, HttpClient client, StopSignal stop)
      throws CommandException {
    TopologyKeeper keeper = new TopologyKeeper(cluster, topology, client, stop);
    if (!topology.isUniform()) {
      keeper.apply(
          new LeaderSearch.Found(
              cluster.leader(), new StatusReader(client).leaderStatus(cluster.leader())));
    }
    return keeper;
  }

  private void apply(LeaderSearch.Found leader) throws CommandException {
    Map<String, DelayRange> byFollower = new HashMap<>();
    for (NodeStatus.Follower follower : leader.status().followers()) {
      int node = nodes.indexOf(follower.url());
      int leading = nodes.indexOf(leader.url());
      if (node > 0 || (node == 0 && leading > 0)) {
        byFollower.put(follower.id(), DelayRange.of(link(topology, Math.max(0, leading), node)));
      }
    }
    new LinkDelays(DelayRange.of(topology), byFollower).applyOrFail(client, leader.url());
    configured = leader.status().incarnation();
  }

  /**
   * The link between two nodes, where 0 is the first leader. If a node of another zone leads, the
   * two zones trade places, so that neighbours stay close.
   */
  static Topology.Link link(Topology topology, int leader, int follower) {
    String home = topology.zone(0);
    int place = follower == 0 ? leader : follower;
    if (!topology.zone(leader).equals(home)) {
      int neighbour = topology.zones().lastIndexOf(home);
      if (topology.zone(follower).equals(home)) {
        place = leader;
      } else if (topology.zone(follower).equals(topology.zone(leader)) && neighbour > 0) {
        place = neighbour;
      }
    }
    return topology.links().get(place - 1);
  }

  /**
   * Keeps the delays in the background until the user stops the command.
   *
   * @param responsive the nodes through which to find the leader
   */
  public void keep(Supplier<List<NodeUrl>> responsive) {
    if (topology.isUniform()) {
      return;
    }
    Runnable polling =
        () -> {
          while (!stop.await(POLL)) {
            poll(responsive.get());
          }
        };
    Threads.daemon("topology", polling).start(); // may be blocked on unresponsive nodes
  }

  private void poll(List<NodeUrl> responsive) {
    LeaderSearch.Found leader = new LeaderSearch(client, stop).findOnce(responsive);
    try {
      if (leader != null
          && !leader.status().incarnation().equals(configured)
          && LinkDelays.read(client, leader)
              .equals(new LinkDelays(DelayRange.of(topology), Map.of()))) {
        apply(leader);
      }
    } catch (CommandException leaderChanged) {
      // The next poll finds the new leader.
    }
  }
}
