package io.quorate.bench.rows;

import io.quorate.bench.peers.BareNetty;
import io.quorate.bench.peers.Nginx;
import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** GET of a node alone, compared with bare Netty and nginx, in alternating turns. */
public final class ReadRows implements Experiment {
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);
  private static final int PIPELINE_DEPTH = 16;
  private static final String UNIT = "requests/s";

  /** As bare Netty and nginx have. By default, a node has more on a larger machine. */
  private static final Map<String, String> ONE_LOOP = Map.of("EVENT_LOOPS", "1");

  private final Series node = new Series();
  private final Series bare = new Series();
  private final Series nginx = new Series();
  private final Series nodePipelined = new Series();
  private final Series barePipelined = new Series();

  @Override
  public Set<Row> rows() {
    return Set.of(Row.GET, Row.GET_PIPELINED, Row.GET_NGINX);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    try (Nginx peer = Peer.start(Tool.NGINX, wanted, bench, results, () -> Nginx.start(bench))) {
      Set<Row> remaining = results.remaining(wanted);
      if (!remaining.isEmpty()) {
        measure(bench, remaining, results, peer);
      }
    }
  }

  private void measure(Bench bench, Set<Row> wanted, Results results, @Nullable Nginx peer)
      throws CommandException {
    StopSignal stop = bench.context().stop();
    Wrk wrk = new Wrk(bench);
    Duration turn = bench.plan().turn();
    try (NodeProcess bareProgram = bench.program("bare-netty", BareNetty.class, List.of());
        NodeProcess leader = bench.loneLeader("leader", LocalCluster.ANY_PORT, ONE_LOOP)) {
      NodeUrl bareUrl = bareProgram.awaitListening(START_TIMEOUT, stop);
      NodeUrl leaderUrl = leader.awaitListening(START_TIMEOUT, stop);
      wrk.puts(leaderUrl, 0, Duration.ofSeconds(2));
      for (NodeUrl url : new NodeUrl[] {bareUrl, leaderUrl}) {
        wrk.gets(url, 1, bench.plan().warmup().dividedBy(2));
        wrk.gets(url, PIPELINE_DEPTH, bench.plan().warmup().dividedBy(2));
      }
      results.addWarmUp("GET", "Quorate", bench.plan().warmup());
      results.addWarmUp("GET", "bare Netty", bench.plan().warmup());
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("GET", round);
        if (wanted.contains(Row.GET) || peer != null) {
          bare.add(wrk.gets(bareUrl, 1, turn));
          node.add(wrk.gets(leaderUrl, 1, turn));
        }
        if (peer != null) {
          nginx.add(wrk.gets(peer.url(), 1, turn));
        }
        if (wanted.contains(Row.GET_PIPELINED)) {
          barePipelined.add(wrk.gets(bareUrl, PIPELINE_DEPTH, turn));
          nodePipelined.add(wrk.gets(leaderUrl, PIPELINE_DEPTH, turn));
        }
      }
    }
    report(wanted, results);
  }

  private void report(Set<Row> wanted, Results results) {
    if (wanted.contains(Row.GET)) {
      results.add(Result.ratio(Row.GET, node, bare, UNIT));
    }
    if (wanted.contains(Row.GET_PIPELINED)) {
      results.add(Result.ratio(Row.GET_PIPELINED, nodePipelined, barePipelined, UNIT));
    }
    if (wanted.contains(Row.GET_NGINX)) {
      results.add(Result.ratio(Row.GET_NGINX, node, nginx, UNIT));
    }
  }
}
