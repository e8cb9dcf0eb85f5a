package io.quorate.bench.peers;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.http.Request;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;

/** An etcd cluster with its default settings: a majority fsyncs every write. */
public final class EtcdCluster implements KillableCluster {
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

  private final Bench bench;
  private final Path data;
  private final List<String> launcher;
  private final List<NodeProcess> servers = new ArrayList<>();
  private final List<NodeUrl> members;
  private final List<Network.Endpoint> peers;

  private EtcdCluster(
      Bench bench, Path data, List<Network.Endpoint> endpoints, List<String> launcher) {
    this.launcher = launcher;
    this.bench = bench;
    this.data = data;
    int count = endpoints.size() / 2;
    members = endpoints.stream().limit(count).map(Network.Endpoint::bound).toList();
    peers = endpoints.subList(count, endpoints.size());
  }

  /**
   * Starts the members and waits until each reports that it is healthy.
   *
   * @param data where each member creates its own directory
   */
  public static EtcdCluster start(Bench bench, int count, Path data) throws CommandException {
    return start(bench, count, data, Network.LOOPBACK);
  }

  /** Starts members that reach each other through this network. */
  public static EtcdCluster start(Bench bench, int count, Path data, Network network)
      throws CommandException {
    return start(bench, count, data, network, List.of());
  }

  /**
   * Starts members through another program.
   *
   * @param launcher the words before each member's command
   */
  public static EtcdCluster start(
      Bench bench, int count, Path data, Network network, List<String> launcher)
      throws CommandException {
    EtcdCluster started = new EtcdCluster(bench, data, network.endpoints(2 * count), launcher);
    try {
      for (int at = 0; at < count; at++) {
        started.servers.add(started.run(at));
      }
      started.awaitHealthy();
      return started;
    } catch (CommandException failure) {
      started.close();
      throw failure;
    }
  }

  private NodeProcess run(int at) throws CommandException {
    List<String> launched = new ArrayList<>(launcher);
    launched.addAll(command(at));
    return bench.server("etcd-" + at, launched);
  }

  private List<String> command(int at) {
    Network.Endpoint peer = peers.get(at);
    String member = members.get(at).toString();
    String all =
        IntStream.range(0, peers.size())
            .mapToObj(each -> "member-" + each + "=" + peers.get(each).advertised())
            .collect(Collectors.joining(","));
    return List.of(
        Tool.ETCD.path(),
        "--name=member-" + at,
        "--data-dir=" + data.resolve("etcd-" + at),
        "--listen-client-urls=" + member,
        "--advertise-client-urls=" + member,
        "--listen-peer-urls=" + peer.bound(),
        "--initial-advertise-peer-urls=" + peer.advertised(),
        "--initial-cluster=" + all,
        "--log-level=error");
  }

  private void awaitHealthy() throws CommandException {
    long deadlineNanos = System.nanoTime() + START_TIMEOUT.toNanos();
    for (NodeUrl member : members) {
      while (!isHealthy(member)) {
        if (System.nanoTime() > deadlineNanos) {
          throw CommandException.failed(
              "etcd: " + member + " is not healthy after " + START_TIMEOUT.toSeconds() + " s");
        }
        bench.pause(Duration.ofMillis(100));
      }
    }
  }

  private boolean isHealthy(NodeUrl member) {
    return bench.client().execute(member, Request.get("/health"), RESPONSE_TIMEOUT).status()
        == Response.OK;
  }

  @Override
  public List<NodeUrl> urls() {
    return members;
  }

  /** In the format of etcd's HTTP gateway. */
  @Override
  public byte[] put(int key) {
    Map<String, String> put = Map.of("key", base64("key-" + key), "value", base64(SmallPuts.VALUE));
    return HttpWire.request("POST /v3/kv/put", "", Json.compact(put));
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public Histogram timePuts(int clients, Duration maxPause, Duration length)
      throws CommandException {
    Wire wire = new EtcdWire(awaitLeader(bench).port());
    return new SmallPuts(bench, "etcd", wire).latencies(clients, maxPause, length);
  }

  /** Each member reports its own id and the leader's. */
  @Override
  public int leader() {
    for (int at = 0; at < members.size(); at++) {
      JsonNode json = status(at);
      if (json.hasNonNull("leader") && json.path("leader").equals(json.at("/header/member_id"))) {
        return at;
      }
    }
    return -1;
  }

  @Override
  public long epoch(int server) {
    return status(server).path("raftTerm").asLong(-1);
  }

  private JsonNode status(int at) {
    Request request = Request.of("POST", "/v3/maintenance/status").withBody(new byte[] {'{', '}'});
    return bench.client().execute(members.get(at), request, RESPONSE_TIMEOUT).json();
  }

  @Override
  public boolean isFullyRecovered() {
    return members.stream().allMatch(this::isHealthy);
  }

  /** A member runs below a guard process, which cannot pass on SIGKILL or SIGSTOP. */
  @Override
  public List<ProcessHandle> processes(int server) {
    return ProcessHandle.of(servers.get(server).pid()).stream()
        .flatMap(ProcessHandle::descendants)
        .toList();
  }

  @Override
  public void kill(int server) {
    processes(server).forEach(ProcessHandle::destroyForcibly);
    servers.get(server).close();
  }

  @Override
  public void restart(int server) throws CommandException {
    servers.set(server, run(server));
  }

  @Override
  public void close() {
    servers.forEach(NodeProcess::close);
  }
}
