package io.quorate.bench.latency;

import io.quorate.bench.peers.BareNetty;
import io.quorate.bench.peers.EtcdCluster;
import io.quorate.bench.peers.KillableCluster;
import io.quorate.bench.peers.KillableNodes;
import io.quorate.bench.peers.ValkeyReplicas;
import io.quorate.bench.tools.Bench;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The running servers of all systems, which stop when this is closed. */
final class Servers implements AutoCloseable {
  private static final int FOLLOWERS = 2;
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private interface Leader {
    NodeUrl await() throws CommandException;
  }

  private final Bench bench;
  private final Path data;
  private final Map<Subject, Leader> leaders = new EnumMap<>(Subject.class);
  private final List<Runnable> stops = new ArrayList<>();

  Servers(Bench bench, Path data) {
    this.bench = bench;
    this.data = data;
  }

  void start(Subject subject) throws CommandException {
    Leader leader =
        switch (subject) {
          case QUORATE -> elected(KillableNodes.start(bench, FOLLOWERS, data));
          case ETCD -> elected(EtcdCluster.start(bench, FOLLOWERS + 1, data));
          case VALKEY -> {
            ValkeyReplicas valkey = ValkeyReplicas.start(bench, FOLLOWERS, data);
            stops.add(valkey::close);
            yield () -> new NodeUrl(LocalCluster.HOST, valkey.store().port());
          }
          case NETTY -> {
            NodeProcess netty = bench.program("bare-netty", BareNetty.class, List.of());
            stops.add(netty::close);
            yield () -> netty.awaitListening(START_TIMEOUT, bench.context().stop());
          }
        };
    leaders.put(subject, leader);
  }

  private Leader elected(KillableCluster cluster) {
    stops.add(cluster::close);
    return () -> cluster.awaitLeader(bench);
  }

  /** The server that takes the load now. An overload may have caused an election. */
  NodeUrl awaitLeader(Subject subject) throws CommandException {
    return Objects.requireNonNull(leaders.get(subject)).await();
  }

  @Override
  public void close() {
    stops.forEach(Runnable::run);
  }
}
