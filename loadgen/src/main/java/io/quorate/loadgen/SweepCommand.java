package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.cluster.DelayRange;
import io.quorate.loadgen.cluster.LinkDelays;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.ScratchDirectory;
import io.quorate.loadgen.cluster.TopologyKeeper;
import io.quorate.loadgen.load.FreeKeys;
import io.quorate.loadgen.load.Workload;
import io.quorate.loadgen.sweep.SweepDirectory;
import io.quorate.loadgen.sweep.SweepPlan;
import io.quorate.loadgen.sweep.SweepRun;
import io.quorate.loadgen.sweep.SweepSettings;
import io.quorate.loadgen.sweep.SweepTarget;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures latency and throughput at each write quorum, then verifies that the replicas agree. */
@Command(
    description = {
      "Writes at each write quorum from 1 to the number of followers, prints and draws the latency"
          + " of each, and proves that every follower holds exactly what the leader holds.",
      "The quorums take turns in short blocks, in a random order; the blocks give 95 %% confidence intervals.",
      "Each quorum has two passes, both closed loops, in which a connection sends its next request"
          + " when the last one completes: 'light', one connection (the quorum's latency), and"
          + " 'loaded', many (the cluster's throughput). With --rate it has one, an open loop."
          + " The light or open ones are repeated without injected delay, as a baseline.",
      "Exit status: 0 if every pass was completed, every write was confirmed and every"
          + " follower converged, 1 if not,"
          + " 2 for bad input.",
      ""
    })
final class SweepCommand extends LoadCommand {

  @Mixin private final SweepFlags flags = new SweepFlags();

  @Override
  protected int call(Terminal terminal) throws CommandException {
    SweepSettings settings = flags.settings();
    try (SweepDirectory directory = SweepDirectory.at(settings.out());
        HttpClient client = new HttpClient(flags.access())) {
      List<NodeUrl> nodes = settings.nodes();
      boolean succeeded =
          nodes == null
              ? sweepOwnCluster(settings, directory, client)
              : sweepRunningCluster(nodes, settings, directory, client);
      return succeeded ? 0 : ExitStatus.FAILED;
    }
  }

  private boolean sweepRunningCluster(
      List<NodeUrl> nodes, SweepSettings settings, SweepDirectory directory, HttpClient client)
      throws CommandException {
    LeaderSearch.Found leader =
        new LeaderSearch(client, context().stop()).find(SweepFlags.LEADER, nodes);
    NodeStatus status = leader.status();
    int followers = status.followers().size();
    if (followers == 0) {
      throw CommandException.badUsage(
          SweepFlags.LEADER
              + ": "
              + leader.url()
              + " has no followers: a sweep needs at least one");
    }
    int smallest = Math.min(status.smallestQuorum(), followers);
    // A quorum that cannot be reached would end the sweep in its first cycle.
    List<NodeStatus.Follower> streaming = status.streamingFollowers();
    int largest = Math.max(smallest, streaming.size());
    Set<Integer> quorums = SweepFlags.quorums(settings, smallest + "-" + largest, followers);
    LinkDelays delays = LinkDelays.read(client, leader);
    // A follower that is down acknowledges nothing, so the prediction must not count on it.
    boolean leavesOut =
        streaming.size() < followers && Math.max(1, Collections.max(quorums)) <= streaming.size();
    Topology topology = delays.topology(leavesOut ? streaming : status.followers());
    SweepPlan plan = new SweepPlan(settings, topology, quorums, "always".equals(status.fsync()));
    directory.create();
    if (leavesOut) {
      context()
          .out()
          .println(
              "only "
                  + streaming.size()
                  + " of "
                  + followers
                  + " followers are streaming; the results describe a cluster without the others");
    }
    context().out().println(plan.describeDuration());
    Workload workload = FreeKeys.choose(settings.workload(), client, leader.url(), context());
    return new SweepRun(
            client,
            new SweepTarget(leader, delays, null),
            plan,
            workload,
            directory,
            commandLine(),
            context())
        .run();
  }

  private boolean sweepOwnCluster(
      SweepSettings settings, SweepDirectory directory, HttpClient client) throws CommandException {
    SweepPlan plan = SweepFlags.ownPlan(settings);
    Topology topology = settings.topology();
    Path parent = settings.dataDirectory();
    try (ScratchDirectory data =
        parent == null ? null : ScratchDirectory.in(parent, SweepFlags.DATA_DIR, "sweep-")) {
      directory.create();
      context().out().println(plan.describeDuration());
      context()
          .out()
          .println("starting a leader and " + topology.followers() + " followers on loopback");
      LocalCluster.Config config =
          new LocalCluster.Config(
              topology.followers(),
              null,
              DelayRange.of(topology),
              LocalCluster.ANY_PORT,
              directory.nodeLogs(),
              Map.of(),
              data == null ? null : data.path());
      try (LocalCluster cluster = LocalCluster.start(config, client, context())) {
        TopologyKeeper.apply(cluster, topology, client, context().stop());
        LeaderSearch.Found leader =
            new LeaderSearch.Found(
                cluster.leader(), new StatusReader(client).leaderStatus(cluster.leader()));
        SweepTarget target = new SweepTarget(leader, LinkDelays.read(client, leader), cluster);
        return new SweepRun(
                client, target, plan, settings.workload(), directory, commandLine(), context())
            .run();
      }
    }
  }
}
