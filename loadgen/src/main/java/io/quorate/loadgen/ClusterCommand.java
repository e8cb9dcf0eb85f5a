package io.quorate.loadgen;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LeaderSearch;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.cluster.TopologyKeeper;
import io.quorate.loadgen.engine.flags.Flags;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a cluster until the user stops it. */
@Command(
    description = {
      "Runs a leader and its followers on loopback until Ctrl-C. Each is a process of its own. The"
          + " leader listens on --port, the followers on the ports after it.",
      ""
    })
final class ClusterCommand extends LoadCommand {
  private static final Duration POLL = Duration.ofMillis(200);
  private static final Duration STOP_GRACE = Duration.ofMillis(300);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  /** An election takes about one read lease duration, 2 s. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(10);

  private static final int MAX_PORT = 65_535;
  private static final String INTERVAL = "interval:";

  @Mixin private final TopologyFlags links = new TopologyFlags();

  @Option(
      names = "--write-quorum",
      paramLabel = "W",
      description =
          "followers that must confirm a write that does not specify w: a number, majority or all"
              + " (default: half of the nodes, or in memory majority)")
  private @Nullable String writeQuorum;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "the leader's port (default ${DEFAULT-VALUE}); 0: any free ports")
  private String port = "8080";

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "keep the nodes' data in DIR/node-0 and so on, and start from the data there;"
              + " none: in memory only (default: DATA_DIR, or else quorate-data/cluster-PORT)")
  private @Nullable String dataDir;

  @Option(
      names = "--fsync",
      paramLabel = "WHEN",
      description =
          "when to fsync writes: always, never or an interval such as interval:50ms"
              + " (default always)")
  private @Nullable String fsync;

  @Override
  protected int call(Terminal terminal) throws CommandException {
    Topology topology = links.read(DelayRange.DEFAULT, 0);
    LocalCluster.Config config = config(topology, terminal);
    requireFreePorts(config);
    try (HttpClient client = new HttpClient();
        LocalCluster cluster = LocalCluster.start(config, client, context())) {
      List<NodeUrl> urls =
          Stream.concat(Stream.of(cluster.leader()), cluster.followers().stream()).toList();
      TopologyKeeper.apply(cluster, topology, client, context().stop()).keep(() -> urls);
      List<String> misfits =
          config.data() == null
              ? List.of()
              : StoredSettings.differences(cluster, config, client, context().stop());
      printSummary(cluster, config, topology, isAutomatic(client, cluster.leader()), misfits);
      return runUntilStopped(cluster, client, terminal.program());
    }
  }

  private LocalCluster.Config config(Topology topology, Terminal terminal) throws CommandException {
    int count = topology.followers();
    DelayRange delays = DelayRange.of(topology);
    int leaderPort = Flags.integer("--port", port, 0, MAX_PORT - count);
    if (writeQuorum != null) {
      Flags.quorum("--write-quorum", writeQuorum, count);
    }
    checkFsync();
    Path data =
        ClusterData.directory(
            dataDir, terminal.variables(), Path.of("").toAbsolutePath(), leaderPort, count);
    if (fsync != null && data == null) {
      throw CommandException.flag("--fsync", fsync, "nothing with --data-dir none");
    }
    Map<String, String> variables = fsync == null ? Map.of() : Map.of("FSYNC", fsync);
    Path logs = ScratchDirectory.temporary("quorate-cluster-", "output");
    return new LocalCluster.Config(
        count, writeQuorum, delays, leaderPort, logs, variables, data, topology.zones());
  }

  private void checkFsync() throws CommandException {
    if (fsync != null
        && !fsync.matches("always|never")
        && !(fsync.startsWith(INTERVAL)
            && Durations.millis(fsync.substring(INTERVAL.length())) > 0)) {
      throw CommandException.flag(
          "--fsync", fsync, "always, never or a time such as interval:50ms");
    }
  }

  private static void requireFreePorts(LocalCluster.Config config) throws CommandException {
    if (config.leaderPort() == LocalCluster.ANY_PORT) {
      return;
    }
    for (int node = 0; node <= config.followers(); node++) {
      int wanted = config.leaderPort() + node;
      if (!LoopbackPort.isFree(wanted)) {
        throw CommandException.failed(
            "port "
                + wanted
                + " is in use; --port takes the first of "
                + (config.followers() + 1)
                + " free ports");
      }
    }
  }

  /** Whether the nodes elect a new leader by themselves. */
  private static boolean isAutomatic(HttpClient client, NodeUrl node) {
    Response response = client.execute(node, Request.get("/v1/status"), RESPONSE_TIMEOUT);
    return "automatic".equals(response.json().path("failover").textValue());
  }

  private void printSummary(
      LocalCluster cluster,
      LocalCluster.Config config,
      Topology topology,
      boolean automatic,
      List<String> misfits) {
    PrintStream out = context().out();
    out.println("leader      " + cluster.leader());
    for (int follower = 0; follower < cluster.followers().size(); follower++) {
      out.printf(Locale.ROOT, "follower-%d  %s%n", follower + 1, cluster.followers().get(follower));
    }
    boolean alone = cluster.followers().isEmpty();
    if (!alone) {
      out.println("delay       " + topology.describe());
    }
    if (!topology.zones().isEmpty()) {
      out.println(
          leaderFirst(cluster)
              .map(node -> node.variables().get("ZONE"))
              .collect(Collectors.joining(" ", "zones       ", "")));
    }
    Path data = config.data();
    out.println("data in     " + (data == null ? "memory only" : data + "/node-0 and so on"));
    if (!alone) {
      out.println(
          "failover    "
              + (automatic
                  ? "automatic: if the leader fails, the others elect a new one"
                  : "manual: if the leader fails, you promote another node"));
    }
    out.println(
        leaderFirst(cluster)
            .map(node -> Long.toString(node.pid()))
            .collect(Collectors.joining(" ", "processes   ", "")));
    out.println("output in   " + config.logs());
    out.println("try         curl -X PUT -d hello '" + cluster.leader() + "/v1/kv/greeting?w=all'");
    NodeUrl reader = alone ? cluster.leader() : cluster.followers().get(0);
    out.println("            curl '" + reader + "/v1/kv/greeting?consistency=local'");
    misfits.forEach(line -> out.println("WARNING     " + line));
    out.println("Ctrl-C stops the cluster");
  }

  /** The nodes in the order of the summary's URLs. */
  private static Stream<NodeProcess> leaderFirst(LocalCluster cluster) {
    return cluster.nodes().stream()
        .sorted(
            Comparator.comparingInt(
                node -> cluster.followers().indexOf(Objects.requireNonNull(node.url()))));
  }

  /**
   * Reports each node that exits and keeps running while any is alive: users may kill one to see
   * what happens.
   */
  private int runUntilStopped(LocalCluster cluster, HttpClient client, String program) {
    String launcher = program.matches("(.*[/ '])?quorate'?") ? program : null;
    ClusterAdvice advice = new ClusterAdvice(launcher, cluster.nodes().size());
    Set<NodeProcess> ended = new HashSet<>();
    while (!context().stop().await(POLL)) {
      for (NodeProcess node : cluster.nodes()) {
        String exitMessage = node.exitMessage();
        if (exitMessage != null && ended.add(node)) {
          context().out().println(exitMessage);
          // Ctrl-C on a terminal also stops the nodes, possibly before the stop signal arrives
          // here.
          if (!context().stop().await(STOP_GRACE)) {
            advise(cluster, node, client, advice);
          }
        }
      }
      if (ended.size() == cluster.nodes().size()) {
        return ExitStatus.FAILED;
      }
    }
    return 0;
  }

  /** Finds the leader among the remaining nodes, waiting a bounded time for an election. */
  private LeaderSearch.@Nullable Found findLeader(HttpClient client, List<NodeUrl> nodes) {
    LeaderSearch search = new LeaderSearch(client, context().stop());
    LeaderSearch.Found leader = search.findOnce(nodes);
    if (leader != null || !isAutomatic(client, nodes.get(0))) {
      return leader;
    }
    context().out().println("  the other nodes are electing a new leader");
    long deadlineNanos = System.nanoTime() + ELECTION_TIMEOUT.toNanos();
    while (leader == null && System.nanoTime() < deadlineNanos && !context().stop().await(POLL)) {
      leader = search.findOnce(nodes);
    }
    return leader;
  }

  /**
   * Prints advice. Probes every URL, because a node that the user restarted is not our child
   * process.
   */
  private void advise(
      LocalCluster cluster, NodeProcess exitedNode, HttpClient client, ClusterAdvice advice) {
    List<NodeUrl> reachable =
        cluster.nodes().stream()
            .map(NodeProcess::url)
            .filter(Objects::nonNull)
            .filter(node -> client.execute(node, Request.get("/livez"), RESPONSE_TIMEOUT).arrived())
            .toList();
    if (reachable.isEmpty()) {
      return;
    }
    LeaderSearch.Found leader = findLeader(client, reachable);
    if (leader == null) {
      NodeProcess ended =
          cluster.nodes().stream()
              .filter(node -> node.exitMessage() != null)
              .filter(node -> "leader".equals(node.variables().get("ROLE")))
              .findFirst()
              .orElse(exitedNode);
      advice.withoutLeader(reachable, ended.variables()).forEach(context().out()::println);
      return;
    }
    long followers = reachable.stream().filter(node -> !node.equals(leader.url())).count();
    advice
        .withoutFollower(leader.url(), followers, exitedNode.variables())
        .forEach(context().out()::println);
  }
}
