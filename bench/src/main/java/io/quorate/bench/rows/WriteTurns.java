package io.quorate.bench.rows;

import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.HdrHistogram.Histogram;

/**
 * The turns of one store under one kind of load.
 *
 * @param micros CPU time of all processes per write
 * @param microsOfEach CPU time of each process per write; the leader is last
 */
record WriteTurns(
    Series perSecond,
    Series micros,
    List<Series> microsOfEach,
    Series p50Micros,
    Series p99Micros) {

  WriteTurns() {
    this(new Series(), new Series(), new ArrayList<>(), new Series(), new Series());
  }

  void add(ReplicatedStore.Turn turn) {
    Histogram latencies = turn.latencies();
    if (latencies != null) {
      p50Micros.add(latencies.getValueAtPercentile(50) / 1e3);
      p99Micros.add(latencies.getValueAtPercentile(99) / 1e3);
    }
    perSecond.add(turn.perSecond());
    micros.add(turn.micros().stream().mapToDouble(Double::doubleValue).sum());
    for (int each = 0; each < turn.micros().size(); each++) {
      if (microsOfEach.size() == each) {
        microsOfEach.add(new Series());
      }
      microsOfEach.get(each).add(turn.micros().get(each));
    }
  }

  /** The CPU time in one round, as in {@code 9.1 µs (leader 5.1, followers 1.1 2.0 0.9)}. */
  String formatMicros(int round) {
    List<String> each = microsOfEach.stream().map(process -> format(process, round)).toList();
    int leader = each.size() - 1;
    return String.format(
        Locale.ROOT,
        "%s µs (leader %s, followers %s)",
        format(micros, round),
        each.get(leader),
        String.join(" ", each.subList(0, leader)));
  }

  private static String format(Series micros, int round) {
    return String.format(Locale.ROOT, "%.1f", micros.get(round));
  }
}
