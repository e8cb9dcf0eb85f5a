package io.quorate.bench.overload;

import io.quorate.bench.fixtures.HttpRequests;
import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.bench.fixtures.SharedUplink;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.EtcdGrpcConnection;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.LimitedDisk;
import io.quorate.bench.peers.Network;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Three servers with disks under the limit of a scenario, and clients for their leader. */
final class LimitedCluster implements AutoCloseable {
  private static final int SERVERS = 3;
  private static final int KEYS = 100;

  /** Well above the time after which either system fails a write by itself. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(30);

  /** etcd keeps every version of a key, which would exceed its default quota of 2 GiB. */
  private static final List<String> ETCD_QUOTA =
      List.of("env", "ETCD_QUOTA_BACKEND_BYTES=" + (8L << 30));

  /**
   * By default, etcd also keeps up to 100,000 entries of its log in memory. With large values at
   * the machine's full speed, three members would use up the memory.
   */
  private static final List<String> ETCD_SHORT_LOG = List.of("env", "ETCD_SNAPSHOT_COUNT=10000");

  private final Bench bench;
  private final Store store;
  private final KillableCluster servers;
  private final int leader;
  private final List<Network.Endpoint> endpoints;
  private final long epoch;

  private LimitedCluster(
      Bench bench,
      Store store,
      KillableCluster servers,
      int leader,
      List<Network.Endpoint> endpoints) {
    this.bench = bench;
    this.store = store;
    this.servers = servers;
    this.leader = leader;
    this.endpoints = endpoints;
    this.epoch = servers.epoch(leader);
  }

  /**
   * @param uplink used only if it is the scenario's limit
   */
  static LimitedCluster start(
      Bench bench, Store store, Scenario scenario, Path data, SharedUplink uplink)
      throws CommandException {
    List<Network.Endpoint> endpoints = new ArrayList<>();
    Network network =
        count -> {
          for (Network.Endpoint direct : Network.LOOPBACK.endpoints(count)) {
            NodeUrl bound = direct.bound();
            endpoints.add(
                scenario == Scenario.UPLINK
                    ? new Network.Endpoint(bound, uplink.relayTo(bound))
                    : direct);
          }
          return endpoints;
        };
    KillableCluster servers =
        startServers(bench, store, data, network, launcher(bench, store, scenario));
    try {
      int leader = servers.urls().indexOf(servers.awaitLeader(bench));
      if (scenario == Scenario.UPLINK) {
        uplink.limit(boundUrls(leader, endpoints), Scenario.UPLINK_BYTES_PER_SECOND);
      }
      return new LimitedCluster(bench, store, servers, leader, endpoints);
    } catch (CommandException failure) {
      servers.close();
      throw failure;
    }
  }

  private static List<String> launcher(Bench bench, Store store, Scenario scenario)
      throws CommandException {
    if (scenario == Scenario.DISKS) {
      return LimitedDisk.withBandwidth(bench, Scenario.DISK_BYTES_PER_SECOND);
    }
    return store == Store.ETCD && scenario == Scenario.CPU_LARGE ? ETCD_SHORT_LOG : List.of();
  }

  private static KillableCluster startServers(
      Bench bench, Store store, Path data, Network network, List<String> launcher)
      throws CommandException {
    if (store == Store.ETCD) {
      return EtcdCluster.start(bench, SERVERS, data, network, concat(launcher, ETCD_QUOTA));
    }
    Bench launching = bench.withNodeCommand(concat(launcher, bench.context().nodeCommand()));
    return KillableNodes.start(launching, SERVERS - 1, data, network);
  }

  private static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /** A member of etcd has a second endpoint for its peers, after those of all for clients. */
  private static Set<NodeUrl> boundUrls(int server, List<Network.Endpoint> endpoints) {
    Set<NodeUrl> urls = new HashSet<>();
    for (int at = server; at < endpoints.size(); at += SERVERS) {
      urls.add(endpoints.get(at).bound());
    }
    return urls;
  }

  /**
   * Clients that put random values of this size, with the default quorum and timeout. They stay
   * with the server that leads now.
   */
  RetryingClients writers(int valueBytes) throws CommandException {
    int current = servers.leader();
    NodeUrl leaderUrl = endpoints.get(current < 0 ? leader : current).advertised();
    byte[] value = new byte[valueBytes];
    new SplittableRandom(valueBytes).nextBytes(value);
    HttpClient client = bench.client();
    return new RetryingClients(client.loop(), client::nanoTime, () -> connection(leaderUrl, value));
  }

  private RetryingClients.Connection connection(NodeUrl leaderUrl, byte[] value) {
    LongFunction<String> keys = number -> "key-" + number % KEYS;
    if (store == Store.ETCD) {
      return EtcdGrpcConnection.puts(bench.client().loop(), leaderUrl.port(), keys, value);
    }
    String fields = " HTTP/1.1\r\ncontent-length: " + value.length + "\r\n";
    return new HttpRequests(
        bench.client().connection(leaderUrl, RESPONSE_TIMEOUT),
        number -> new LoadRequest("PUT /v1/kv/" + keys.apply(number) + fields, value),
        (number, response) -> response.status() == Response.OK ? null : response.kind());
  }

  boolean hasKeptItsLeader() throws CommandException {
    bench.await(
        () -> servers.epoch(leader) >= 0,
        RESPONSE_TIMEOUT,
        Duration.ofMillis(100),
        "the first leader no longer responds");
    return servers.epoch(leader) == epoch;
  }

  @Override
  public void close() {
    servers.close();
  }
}
