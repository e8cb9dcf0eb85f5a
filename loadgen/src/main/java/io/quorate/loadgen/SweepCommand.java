package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.charts.Topology;
import io.quorate.charts.report.FailureReport;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.ClusterOptions;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.command.credentials.CommandCredentials;
import io.quorate.loadgen.engine.client.FollowerUrls;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.NodeStatus;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LinkDelays;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.cluster.TopologyKeeper;
import io.quorate.loadgen.engine.sweep.SweepRun;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.quorate.QuorateCluster;
import io.quorate.loadgen.engine.sweep.quorate.QuorateTarget;
import io.quorate.loadgen.engine.sweep.quorate.RoundTripTracker;
import io.quorate.loadgen.engine.sweep.report.SweepDirectory;
import io.quorate.loadgen.engine.workload.FreeKeys;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.grader.external.ExternalTarget;
import io.quorate.loadgen.grader.external.TargetException;
import io.quorate.loadgen.grader.external.TargetFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures latency and throughput at each write quorum, then verifies that the replicas agree. */
@Command(
    description = {
      "Measures each write quorum, draws charts, and proves that all replicas agree.",
      "Writes at each write quorum from 1 to the number of followers, prints and draws the latency"
          + " of each, and proves that every follower holds exactly what the leader holds.",
      "The quorums take turns in short blocks, in a random order; the blocks give 95 %% confidence intervals.",
      "Each quorum has two passes, both closed loops, in which a connection sends its next request"
          + " when the last one completes. The 'light' pass uses one connection, to measure the quorum's latency. The"
          + " 'loaded' pass uses many, to measure throughput. With --rate, each quorum has one open-loop pass."
          + " The light or open-loop passes are repeated without injected delay, as a baseline."
          + " If the nodes are in several zones, each quorum is also measured with zones=2.",
      "Exit status: 0 if every pass was completed, every write was confirmed and every"
          + " follower converged, 1 if not,"
          + " 2 for bad input. With --target: 0 if all verdicts pass, 1 if one fails, 5 if evidence is lacking, 2 if the file or the trial write and read fail.",
      ""
    })
final class SweepCommand extends LoadCommand {

  @Mixin private final SweepFlags flags = new SweepFlags();

  @Mixin private final JsonOption json = new JsonOption();

  @Override
  public void configure(CommandLine line) {
    ClusterOptions.describeUrl(
        line,
        "any node, or several with commas (default: LEADER_URL, or else a cluster of its own; never QUORATE_URL)");
  }

  @Override
  protected int call(Terminal terminal) throws CommandException, IOException {
    TargetFile file = flags.targetFile();
    SweepSettings settings = file == null ? flags.settings(terminal) : flags.settings(file);
    List<NodeUrl> nodes = settings.nodes();
    try (SweepOutput output = flags.output(context());
        SweepDirectory directory = SweepDirectory.at(settings.out());
        HttpClient client =
            new HttpClient(nodes == null ? CommandCredentials.NONE : flags.credentials(terminal))) {

      int status;
      if (file != null) {
        status = sweepOtherStore(file, settings, directory, client, output, commandLine(terminal));
      } else if (nodes == null) {
        status = sweepOwnCluster(settings, directory, client, output, terminal);
      } else {
        status = sweepRunningCluster(nodes, settings, directory, client, output, terminal);
      }
      if (json.isSet()) {
        terminal.printer().println(directory.json());
      }
      return status;
    } catch (TargetException failedTrial) {
      String reason = String.valueOf(failedTrial.getMessage());
      terminal.err().println(reason);
      FailureReport.write(
          settings.out(), Objects.requireNonNull(file).name, reason, FailureReport.Context.NONE);
      return ExitStatus.BAD_USAGE;
    }
  }

  static int sweepOtherStore(
      TargetFile file,
      SweepSettings settings,
      SweepDirectory directory,
      HttpClient client,
      SweepOutput output,
      List<String> commandLine)
      throws CommandException, TargetException {
    int followers = file.topology().followers();
    SweepPlan plan =
        ExternalTarget.plan(
            file, settings, SweepFlags.quorums(settings, "1-" + followers, followers));
    directory.create();
    output.start(plan);
    try (ExternalTarget target =
        new ExternalTarget(file, client, plan, directory.commandLog(), output)) {
      return new SweepRun(target, plan, directory, commandLine, output).run();
    }
  }

  private int sweepRunningCluster(
      List<NodeUrl> nodes,
      SweepSettings settings,
      SweepDirectory directory,
      HttpClient client,
      SweepOutput output,
      Terminal terminal)
      throws CommandException {
    LeaderSearch.Found leader =
        new LeaderSearch(client, context().stop()).connect(flags.urlFlag(), nodes, context().out());
    NodeStatus status = leader.status();
    int followers = status.followers().size();
    if (followers == 0) {
      throw CommandException.badUsage(
          flags.urlFlag() + ": " + leader.url() + " has no followers: a sweep needs at least one");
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
    List<NodeStatus.Follower> counted = leavesOut ? streaming : status.followers();
    RoundTripTracker roundTrips = new RoundTripTracker(counted);
    Topology topology =
        delays
            .topology(counted)
            .withRoundTrips(roundTrips.roundTripsMs())
            .withZones(status.zonesWith(counted));
    SweepPlan plan = new SweepPlan(settings, topology, quorums, "always".equals(status.fsync()));
    FollowerUrls urls = FollowerUrls.find(client, leader, nodes);
    reportUnreachable(urls.unreachable(), settings);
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
    output.start(plan);
    Workload workload =
        FreeKeys.choose(settings.workload(), client, leader.url(), output.context());
    QuorateCluster cluster = new QuorateCluster(leader, delays, null, urls, roundTrips);
    return new SweepRun(
            new QuorateTarget(client, cluster, plan, workload, output),
            plan,
            directory,
            commandLine(terminal),
            output)
        .run();
  }

  /** Tells the user what it means that the sweep cannot read from these followers. */
  private void reportUnreachable(List<NodeUrl> unreachable, SweepSettings settings)
      throws CommandException {
    if (unreachable.isEmpty()) {
      return;
    }
    if (settings.staleness()
        || (settings.mix().hasReads() && settings.mix().readFrom() != Sweep.ReadFrom.LEADER)) {
      throw CommandException.badUsage(
          (settings.staleness() ? "--staleness" : "--read-from")
              + ": this machine cannot reach every node; leave the flag out, or run the sweep in the cluster's network");
    }
    context()
        .out()
        .println(
            "this machine cannot reach every node, so the proof relies on the leader's comparison of digests for "
                + unreachable);
  }

  private int sweepOwnCluster(
      SweepSettings settings,
      SweepDirectory directory,
      HttpClient client,
      SweepOutput output,
      Terminal terminal)
      throws CommandException {
    SweepPlan plan = SweepFlags.ownPlan(settings);
    Topology topology = settings.topology();
    Path parent = settings.dataDirectory();
    try (ScratchDirectory data =
        parent == null ? null : ScratchDirectory.in(parent, SweepFlags.DATA_DIR, "sweep-")) {
      directory.create();
      if (terminal.variable(ClusterOptions.URL_VARIABLE) != null) {
        terminal
            .err()
            .println(
                "ignoring QUORATE_URL: to put load on that cluster instead of a new one, run sweep --url \"$QUORATE_URL\"");
      }
      output.start(plan);
      output
          .details()
          .print("starting a leader and " + topology.followers() + " followers on loopback");
      LocalCluster.Config config =
          new LocalCluster.Config(
              topology.followers(),
              null,
              DelayRange.of(topology),
              LocalCluster.ANY_PORT,
              directory.nodeLogs(),
              Map.of(),
              data == null ? null : data.path(),
              topology.zones());
      List<String> shared = NodeCommand.ofSharedProcess(topology.followers() + 1);
      try (LocalCluster cluster =
          LocalCluster.startNamed(config, shared, client, output.context())) {
        TopologyKeeper.apply(cluster, topology, client, context().stop());
        LeaderSearch.Found leader =
            new LeaderSearch.Found(
                cluster.leader(), new StatusReader(client).leaderStatus(cluster.leader()));
        QuorateCluster target =
            new QuorateCluster(
                leader,
                LinkDelays.read(client, leader),
                cluster,
                FollowerUrls.DIRECT,
                new RoundTripTracker(List.of()));
        int status =
            new SweepRun(
                    new QuorateTarget(client, target, plan, settings.workload(), output),
                    plan,
                    directory,
                    commandLine(terminal),
                    output)
                .run();
        // Their data is not kept, and a leader that stops spends seconds on finding a successor.
        cluster.nodes().forEach(NodeProcess::kill);
        return status;
      }
    }
  }
}
