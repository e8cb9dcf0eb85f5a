package io.quorate.loadgen.cluster;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Threads;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.client.StopSignal;
import java.time.Duration;
import java.util.ArrayList;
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
  private final List<NodeUrl> nodes = new ArrayList<>();

  /** The incarnation of the last leader that got the delays. */
  private String configured = "";

  private TopologyKeeper(
      LocalCluster cluster, Topology topology, HttpClient client, StopSignal stop) {
    this.client = client;
    this.topology = topology;
    this.stop = stop;
    nodes.add(cluster.leader());
    nodes.addAll(cluster.followers());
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
      int place = node == 0 ? nodes.indexOf(leader.url()) : node;
      if (place > 0) {
        byFollower.put(follower.id(), DelayRange.of(topology.links().get(place - 1)));
      }
    }
    new LinkDelays(DelayRange.of(topology), byFollower).applyOrFail(client, leader.url());
    configured = leader.status().incarnation();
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
