package io.quorate.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.HdrHistogram.Histogram;

/**
 * A leader and its followers with disks and the default quorums, which elect another leader by
 * themselves.
 */
public final class KillableNodes implements KillableCluster {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

  private final Bench bench;
  private final List<NodeUrl> urls;
  private final List<NodeProcess> nodes = new ArrayList<>();

  private KillableNodes(Bench bench, List<NodeUrl> urls) {
    this.bench = bench;
    this.urls = urls;
  }

  /**
   * Starts the nodes.
   *
   * @param data where each node creates its own directory
   */
  public static KillableNodes start(Bench bench, int followers, Path data) throws CommandException {
    return start(bench, followers, data, Network.LOOPBACK);
  }

  /** Starts nodes that reach each other through this network. */
  public static KillableNodes start(Bench bench, int followers, Path data, Network network)
      throws CommandException {
    List<Network.Endpoint> endpoints = network.endpoints(followers + 1);
    String urls =
        endpoints.stream()
            .map(endpoint -> endpoint.advertised().toString())
            .collect(Collectors.joining(","));
    KillableNodes started =
        new KillableNodes(bench, endpoints.stream().map(Network.Endpoint::bound).toList());
    try {
      for (int at = 0; at <= followers; at++) {
        Map<String, String> all = new HashMap<>();
        NodeUrl bound = endpoints.get(at).bound();
        all.put("CLUSTER_URLS", urls);
        all.put("NODE_URL", endpoints.get(at).advertised().toString());
        all.put("ADVERTISE_URL", bound.toString());
        String name = "killable-" + at;
        all.put("DATA_DIR", data.resolve(name).toString());
        started.nodes.add(bench.node(name, bound.port(), all));
      }
      for (int at = 0; at <= followers; at++) {
        bench.awaitAccepting(started.nodes.get(at), started.urls.get(at).port());
      }
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  @Override
  public List<NodeUrl> urls() {
    return urls;
  }

  /** Names no {@code w}: a small one would lower the automatic minimum write quorum. */
  @Override
  public byte[] put(int key) {
    return HttpWire.request("PUT /v1/kv/key-" + key, "", SmallPuts.VALUE);
  }

  @Override
  public Histogram timePuts(int clients, Duration maxPause, Duration length)
      throws CommandException {
    Wire wire = new HttpWire(awaitLeader(bench).port(), nodes.size() / 2);
    return new SmallPuts(bench, "the leader", wire).latencies(clients, maxPause, length);
  }

  @Override
  public int leader() {
    for (int at = 0; at < nodes.size(); at++) {
      if (status(at).path("serving").booleanValue()) {
        return at;
      }
    }
    return -1;
  }

  @Override
  public long epoch(int server) {
    return status(server).path("epoch").asLong(-1);
  }

  @Override
  public boolean isFullyRecovered() {
    int leader = leader();
    return leader >= 0 && showsFullRecovery(status(leader), nodes.size());
  }

  /** Whether a leader's status says that all followers stream and that any minority may fail. */
  static boolean showsFullRecovery(JsonNode status, int nodeCount) {
    return status.path("followers").findValuesAsText("state").stream().allMatch("streaming"::equals)
        && status.path("failures_tolerated").asInt(-1) == (nodeCount - 1) / 2;
  }

  private JsonNode status(int at) {
    Request request = Request.get("/v1/status");
    return bench.client().execute(urls.get(at), request, RESPONSE_TIMEOUT).json();
  }

  @Override
  public List<ProcessHandle> processes(int server) {
    return List.of(nodes.get(server).process().toHandle());
  }

  @Override
  public void kill(int server) {
    nodes.get(server).kill();
  }

  @Override
  public void restart(int server) throws CommandException {
    nodes.get(server).restart();
  }

  @Override
  public void close() {
    nodes.forEach(NodeProcess::close);
  }
}
