package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LeaderSearch;
import io.quorate.loadgen.client.NodeStatus;
import io.quorate.loadgen.client.NodeUrl;
import io.quorate.loadgen.client.StatusReader;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.load.Flags;
import io.quorate.loadgen.load.Pass;
import io.quorate.loadgen.load.WriteLog;
import io.quorate.loadgen.sweep.ReplicaVerifier;
import io.quorate.loadgen.sweep.SettingsText;
import io.quorate.loadgen.sweep.SweepDirectory;
import io.quorate.loadgen.sweep.SweepReport;
import io.quorate.loadgen.sweep.SweepResults;
import io.quorate.loadgen.sweep.SweepRun;
import io.quorate.loadgen.sweep.SweepSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Measures latency and throughput at each write quorum, then verifies that the replicas agree. */
@Command(
    name = "sweep",
    description = {
      "Writes at each write quorum from 1 to the number of followers, prints and draws the latency"
          + " of each, and proves that every follower holds exactly what the leader holds.",
      "Each quorum has two passes, both closed loops, in which a connection sends its next request"
          + " when the last one completes: 'light', one connection (the quorum's latency), and"
          + " 'loaded', many (the cluster's throughput). With --rate it has one, an open loop."
          + " The light or open ones are repeated without injected delay, as a baseline.",
      "Exit status: 0 if every pass was completed, every write was confirmed and every"
          + " follower converged, 1 if not,"
          + " 2 for bad input.",
      ""
    })
final class SweepCommand implements Callable<Integer> {
  private final CommandContext context;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Mixin private final SweepFlags flags = new SweepFlags();

  SweepCommand(CommandContext context) {
    this.context = context;
  }

  @Override
  public Integer call() throws CommandException {
    SweepSettings settings = flags.settings();
    SweepDirectory directory = SweepDirectory.at(settings.out());
    try (HttpClient client = new HttpClient(flags.access());
        directory) {
      List<NodeUrl> nodes = settings.nodes();
      if (nodes != null) {
        LeaderSearch search = new LeaderSearch(client, context.stop());
        LeaderSearch.Found leader = search.find(SweepFlags.LEADER, nodes);
        return sweep(settings, directory, client, leader, null);
      }
      directory.create();
      context
          .out()
          .println("starting a leader and " + settings.followers() + " followers on loopback");
      LocalCluster.Config config =
          new LocalCluster.Config(
              settings.followers(),
              null,
              settings.delays(),
              LocalCluster.ANY_PORT,
              directory.nodeLogs());
      try (LocalCluster cluster = LocalCluster.start(config, client, context)) {
        NodeStatus status = new StatusReader(client).leaderStatus(cluster.leader());
        LeaderSearch.Found leader = new LeaderSearch.Found(cluster.leader(), status);
        return sweep(settings, directory, client, leader, cluster);
      }
    }
  }

  private int sweep(
      SweepSettings settings,
      SweepDirectory directory,
      HttpClient client,
      LeaderSearch.Found found,
      @Nullable LocalCluster ownCluster)
      throws CommandException {
    NodeUrl leader = found.url();
    NodeStatus status = found.status();
    Set<Integer> quorums = quorums(settings, leader, status.followers().size());
    directory.create();
    WriteLog log = new WriteLog(settings.workload());
    SweepRun run = new SweepRun(client, found, settings, log, context, ownCluster);
    boolean baseline = settings.hasBaseline(status.maxDelayMs() > 0);
    SweepReport report =
        new SweepReport(
            context.out(),
            directory,
            commandLine(),
            SettingsText.of(settings, leader, status),
            SettingsText.machine(status, ownCluster != null),
            new SweepResults(settings),
            run.completers());
    report.printHeader(quorums, baseline);
    String cutShort =
        run.measure(Pass.all(settings.loads(), quorums, settings.rounds(), baseline), report::add);
    if (cutShort == null && settings.staleness()) {
      cutShort = run.measureStaleness(quorums);
    }
    Sweep.Proof proof = null;
    if (cutShort == null) {
      List<NodeUrl> followers = status.followers().stream().map(NodeStatus.Follower::url).toList();
      proof = new ReplicaVerifier(client, log).check(leader, followers, context.stop());
    }
    String incomplete = incomplete(cutShort, run);
    report.end(incomplete, proof, run.staleness(), run.failures());
    boolean proven = proof != null && proof.converged() && log.unconfirmedWrites() == 0;
    return proven && incomplete == null && run.isDelayRestored() ? 0 : CommandException.FAILED;
  }

  private @Nullable String incomplete(@Nullable String cutShort, SweepRun run) {
    if (cutShort == null && context.stop().isRequested()) {
      return StopSignal.STOPPED + " during the proof";
    }
    return cutShort == null && !run.passesCutShort().isEmpty()
        ? String.join("; ", run.passesCutShort())
        : cutShort;
  }

  /** The command line that this command was invoked with. */
  private List<String> commandLine() {
    List<String> arguments = new ArrayList<>(List.of(spec.root().name()));
    arguments.addAll(spec.root().commandLine().getParseResult().originalArgs());
    return arguments;
  }

  private static Set<Integer> quorums(SweepSettings settings, NodeUrl leader, int followers)
      throws CommandException {
    if (followers == 0) {
      throw CommandException.badInput(
          SweepFlags.LEADER + ": " + leader + " has no followers: a sweep needs at least one");
    }
    String requested = settings.quorums();
    return Flags.quorums("--quorums", requested == null ? "1-" + followers : requested, followers);
  }
}
