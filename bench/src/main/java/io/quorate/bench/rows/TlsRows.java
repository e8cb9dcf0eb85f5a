package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Certificates;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.workload.KeyChooser;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The cost of TLS: nodes with and without it, in alternating turns. */
public final class TlsRows implements Experiment {
  private static final int QUORUM = 3;
  private static final String UNIT = "requests/s";
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  private static final Mix READS = new Mix(1, Sweep.ReadFrom.LEADER);

  private static final Workload WORKLOAD = new Workload(1, KeyChooser.uniform(Wrk.KEYS), 64, 64, 0);

  private final Path certificates;

  /**
   * @param certificates the script that generates the certificates
   */
  public TlsRows(Path certificates) {
    this.certificates = certificates;
  }

  @Override
  public Set<Row> rows() {
    return EnumSet.of(Row.GET_TLS, Row.PUT_TLS);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Certificates files = Certificates.generate(bench, certificates);
    try (HttpClient client = new HttpClient(files.trust())) {
      clusters(bench, bench.withClient(client), files.nodeVariables(), wanted, results);
    }
  }

  private static void clusters(
      Bench bench, Bench secured, Map<String, String> variables, Set<Row> wanted, Results results)
      throws CommandException {
    Series gets = new Series();
    Series plainGets = new Series();
    Series puts = new Series();
    Series plainPuts = new Series();
    try (LocalCluster plain = bench.cluster(Bench.FOLLOWERS);
        LocalCluster encrypted = secured.cluster(Bench.FOLLOWERS, variables, secured.context())) {
      for (Bench client : List.of(bench, secured)) {
        NodeUrl leader = (client.equals(secured) ? encrypted : plain).leader();
        bench.printProgress("TLS: warming up " + leader);
        Duration writes = WarmUp.run(length -> perSecond(client, leader, Mix.WRITES, length));
        Duration reads = WarmUp.run(length -> perSecond(client, leader, READS, length));
        results.addWarmUp(
            "TLS", client.equals(secured) ? "with TLS" : "without TLS", writes.plus(reads));
      }
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("TLS", round);
        Duration turn = bench.plan().turn();
        gets.add(perSecond(secured, encrypted.leader(), READS, turn));
        plainGets.add(perSecond(bench, plain.leader(), READS, turn));
        puts.add(perSecond(secured, encrypted.leader(), Mix.WRITES, turn));
        plainPuts.add(perSecond(bench, plain.leader(), Mix.WRITES, turn));
      }
    }
    if (wanted.contains(Row.GET_TLS)) {
      results.add(Result.ratio(Row.GET_TLS, gets, plainGets, UNIT));
    }
    if (wanted.contains(Row.PUT_TLS)) {
      results.add(Result.ratio(Row.PUT_TLS, puts, plainPuts, UNIT));
    }
  }

  /**
   * The throughput of the load generator's closed loop. Unlike wrk, it encrypts as cheaply as the
   * nodes, with which it shares the CPUs.
   */
  private static double perSecond(Bench bench, NodeUrl leader, Mix mix, Duration length)
      throws CommandException {
    Traffic.Config config =
        new Traffic.Config(leader, List.of(), Wrk.CONNECTIONS, mix, QUORUM, START_TIMEOUT);
    PassRecording recording = new PassRecording();
    try (Traffic traffic = new Traffic(bench.client(), config, new WriteLog(WORKLOAD))) {
      RunResult end = traffic.closedLoop(Quota.lasting(length), recording).join();
      if (end.cutShort() != null || recording.failed() > 0) {
        throw CommandException.failed(
            "requests to " + leader + " failed: " + end.cutShort() + ", " + recording.failures());
      }
      return recording.count() / end.seconds();
    }
  }
}
