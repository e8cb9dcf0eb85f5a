package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.WarmUp;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.WriteMeasurement;
import io.quorate.loadgen.cluster.LocalCluster;
import java.util.Locale;
import java.util.Set;

/** The p99 of PUT w=1 at half the rate that the same client reached in a closed loop before. */
public final class OpenLoopRow implements Experiment {
  private static final double HALF = 0.5;
  private static final double MICROS_PER_MILLI = 1e3;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.PUT_P99);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Series p99Millis = new Series();
    Series rates = new Series();
    Plan plan = bench.plan();
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      var writes = new WriteMeasurement(bench.client(), cluster.leader(), 1, bench.context());
      WarmUp.run(length -> writes.capacity(Wrk.CONNECTIONS, length));
      writes.warmUp(HALF * writes.capacity(Wrk.CONNECTIONS, plan.turn()), plan.open());
      for (int round = 1; round <= plan.rounds(); round++) {
        bench.printRound("PUT in an open loop", round);
        double rate = HALF * writes.capacity(Wrk.CONNECTIONS, plan.turn());
        rates.add(rate);
        WriteMeasurement.Outcome open = writes.run(rate, plan.open());
        p99Millis.add(open.p99Us() / MICROS_PER_MILLI);
      }
    }
    String measured =
        String.format(
            Locale.ROOT,
            "median of %d rounds of %d s, at %,.0f writes/s, Poisson arrivals",
            plan.rounds(),
            plan.open().toSeconds(),
            rates.samples().median());
    results.add(Result.measured(Row.PUT_P99, p99Millis.samples(), measured));
  }
}
