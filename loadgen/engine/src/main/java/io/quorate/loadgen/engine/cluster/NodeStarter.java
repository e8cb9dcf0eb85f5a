package io.quorate.loadgen.engine.cluster;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.LoopbackPort;
import io.quorate.loadgen.engine.client.StopSignal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts the processes of a {@link LocalCluster}. Node 0 is the first leader, and starts last. The
 * methods that start nodes return their URLs in the order of their numbers.
 */
final class NodeStarter {
  private final LocalCluster.Config config;
  private final Duration timeout;
  private final StopSignal stop;
  private final List<NodeProcess> processes = new ArrayList<>();

  NodeStarter(LocalCluster.Config config, Duration timeout, StopSignal stop) {
    this.config = config;
    this.timeout = timeout;
    this.stop = stop;
  }

  /** The processes that were started, even if a later step has failed. */
  List<NodeProcess> processes() {
    return List.copyOf(processes);
  }

  /** Starts a process for each node, on the configured ports. */
  List<NodeUrl> startProcesses(List<String> command) throws CommandException {
    return startProcesses(command, node -> Map.of("PORT", Integer.toString(config.port(node))));
  }

  /** Starts a process for each node, with its role as its ID. */
  List<NodeUrl> startNamedProcesses(List<String> command) throws CommandException {
    return startProcesses(
        command,
        node -> {
          Map<String, String> address = new HashMap<>(addressVariables(reserveUrl()));
          address.put("NODE_ID", role(node));
          return address;
        });
  }

  private List<NodeUrl> startProcesses(
      List<String> command, IntFunction<Map<String, String>> address) throws CommandException {
    for (int node = 1; node <= config.followers(); node++) {
      startProcess(node, command, variables(node, List.of(), address.apply(node)));
    }
    List<NodeUrl> urls = new ArrayList<>();
    for (NodeProcess follower : processes) {
      urls.add(follower.awaitListening(timeout, stop));
    }
    NodeProcess leader = startProcess(0, command, variables(0, urls, address.apply(0)));
    urls.add(0, leader.awaitListening(timeout, stop));
    return urls;
  }

  private NodeProcess startProcess(int node, List<String> command, Map<String, String> variables)
      throws CommandException {
    return startProcess(name(node), name(node), command, variables);
  }

  private NodeProcess startProcess(
      String name, String logName, List<String> command, Map<String, String> variables)
      throws CommandException {
    NodeProcess process =
        NodeProcess.start(name, command, variables, config.logs().resolve(logName + ".log"));
    processes.add(process);
    return process;
  }

  /**
   * Starts all nodes in one process, with their roles as their IDs. Does not wait until they
   * listen.
   *
   * @param command takes the variables of each node as arguments, beginning with its NODE_ID
   */
  List<NodeUrl> startSharedProcess(List<String> command) throws CommandException {
    List<NodeUrl> urls =
        Stream.generate(NodeStarter::reserveUrl).limit(config.followers() + 1L).toList();
    List<NodeUrl> followers = urls.subList(1, urls.size());
    List<String> words = new ArrayList<>(command);
    for (int node = config.followers(); node >= 0; node--) {
      words.add("NODE_ID=" + role(node));
      variables(node, followers, addressVariables(urls.get(node)))
          .forEach((name, value) -> words.add(name + "=" + value));
    }
    startProcess("the cluster's process", "cluster", words, Map.of());
    return urls;
  }

  private static NodeUrl reserveUrl() {
    return new NodeUrl(LoopbackPort.HOST, LoopbackPort.next());
  }

  private static Map<String, String> addressVariables(NodeUrl url) {
    return Map.of(
        "BIND_ADDRESS", LoopbackPort.HOST,
        "PORT", Integer.toString(url.port()),
        "NODE_URL", url.toString());
  }

  private Map<String, String> variables(
      int node, List<NodeUrl> followers, Map<String, String> address) {
    Map<String, String> variables = new HashMap<>();
    variables.put("EVENT_LOOPS", "1"); // the nodes share this machine's CPUs
    variables.put("DATA_DIR", NodeProcess.IN_MEMORY);
    variables.putAll(config.variables());
    variables.putAll(address);
    variables.put("ROLE", node == 0 ? "leader" : "follower");
    if (node == 0) {
      variables.put(
          "FOLLOWER_URLS",
          followers.stream().map(NodeUrl::toString).collect(Collectors.joining(",")));
    }
    if (node == 0 || config.data() != null) {
      variables.putAll(settings());
    }
    if (!config.zones().isEmpty()) {
      variables.put("ZONE", config.zones().get(node));
    }
    if (config.data() != null) {
      variables.put("DATA_DIR", config.data().resolve(name(node)).toString());
    }
    return variables;
  }

  /** Settings of the leader, and of every node that may become the leader. */
  private Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>();
    settings.put("MIN_DELAY_MS", Double.toString(config.delays().minMs()));
    settings.put("MAX_DELAY_MS", Double.toString(config.delays().maxMs()));
    if (config.writeQuorum() != null) {
      settings.put("WRITE_QUORUM", config.writeQuorum());
    }
    return settings;
  }

  /** Nodes that keep their data can change roles, so their files are not named by role. */
  private String name(int node) {
    return config.data() != null ? "node-" + node : role(node);
  }

  private static String role(int node) {
    return node == 0 ? "leader" : "follower-" + node;
  }
}
