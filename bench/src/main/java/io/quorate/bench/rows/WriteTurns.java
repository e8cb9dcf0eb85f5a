package io.quorate.bench.rows;

import io.quorate.bench.peers.ReplicatedStore;
import io.quorate.bench.results.Series;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The turns of one store under one kind of load. */
final class WriteTurns {
  private final Series perSecond = new Series();

  /** CPU time of all processes per write, microseconds. */
  private final Series micros = new Series();

  /** CPU time of each process per write; the leader is last. */
  private final List<Series> microsOfEach = new ArrayList<>();

  void add(ReplicatedStore.Turn turn) {
    perSecond.add(turn.perSecond());
    micros.add(turn.micros().stream().mapToDouble(Double::doubleValue).sum());
    for (int each = 0; each < turn.micros().size(); each++) {
      if (microsOfEach.size() == each) {
        microsOfEach.add(new Series());
      }
      microsOfEach.get(each).add(turn.micros().get(each));
    }
  }

  Series perSecond() {
    return perSecond;
  }

  Series micros() {
    return micros;
  }

  /** As in {@code 9.1 µs (leader 5.1, followers 1.1 2.0 0.9)}. */
  String formatMicros() {
    List<String> each = microsOfEach.stream().map(WriteTurns::median).toList();
    int leader = each.size() - 1;
    return String.format(
        Locale.ROOT,
        "%s µs (leader %s, followers %s)",
        median(micros),
        each.get(leader),
        each.subList(0, leader).stream().collect(Collectors.joining(" ")));
  }

  private static String median(Series rates) {
    return String.format(Locale.ROOT, "%.1f", rates.samples().median());
  }
}
