package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Wrk;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;

/**
 * The p99 of clients beside a {@link Crowd} and without it, in alternating turns on one cluster.
 */
public final class CrowdRows implements Experiment {

  /** Not measured after a crowd has connected or disconnected. */
  private static final Duration SETTLING = Duration.ofSeconds(1);

  private final Series getsAlone = new Series();
  private final Series putsAlone = new Series();
  private final Series getsBeside = new Series();
  private final Series putsBeside = new Series();

  @Override
  public Set<Row> rows() {
    return Set.of(Row.GET_CROWD, Row.PUT_CROWD);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Plan plan = bench.plan();
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      NodeUrl leader = cluster.leader();
      putP99(bench, leader, plan.warmup());
      // The first crowd runs new code, and compiling that would disturb the first round.
      try (Crowd crowd = Crowd.open(leader.port())) {
        warm(bench, leader, plan.turn());
        crowd.check();
      }
      for (int round = 1; round <= plan.rounds(); round++) {
        bench.printRound("beside a crowd and without", round);
        warm(bench, leader, SETTLING);
        getsAlone.add(getP99(bench, leader, plan.turn()));
        putsAlone.add(putP99(bench, leader, plan.turn()));
        try (Crowd crowd = Crowd.open(leader.port())) {
          warm(bench, leader, SETTLING);
          getsBeside.add(getP99(bench, leader, plan.turn()));
          putsBeside.add(putP99(bench, leader, plan.turn()));
          crowd.check();
        }
      }
    }
    report(Row.GET_CROWD, getsBeside, getsAlone, wanted, results);
    report(Row.PUT_CROWD, putsBeside, putsAlone, wanted, results);
  }

  private static void warm(Bench bench, NodeUrl leader, Duration each) throws CommandException {
    putP99(bench, leader, each);
    getP99(bench, leader, each);
  }

  private static double getP99(Bench bench, NodeUrl leader, Duration turn) throws CommandException {
    return new Wrk(bench)
        .run(leader, Wrk.CONNECTIONS, turn, Wrk.Script.GET, 1, Wrk.KEYS)
        .p99Millis();
  }

  private static double putP99(Bench bench, NodeUrl leader, Duration turn) throws CommandException {
    return new Wrk(bench).run(leader, Wrk.CONNECTIONS, turn, Wrk.Script.PUT, 1).p99Millis();
  }

  private static void report(
      Row row, Series beside, Series alone, Set<Row> wanted, Results results) {
    if (wanted.contains(row)) {
      int round = beside.medianRound(alone);
      String measured =
          String.format(
              Locale.ROOT,
              "%.2f / %.2f ms; %,d idle connections, %,d that send a byte of a head a second",
              beside.get(round),
              alone.get(round),
              Crowd.IDLE,
              Crowd.SLOW);
      results.add(Result.measured(row, beside.dividedBy(alone), measured));
    }
  }
}
