package io.quorate.bench.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.tools.Plan;
import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LatencyTest {
  private final Latency latency = new Latency(Plan.full(2));
  private final List<String> offered = new ArrayList<>();

  @Test
  void systemsTakeTurnsUntilEachReachesItsLimit() throws CommandException {
    latency.run(
        List.of(Subject.VALKEY, Subject.ETCD),
        (subject, rate, length) -> {
          offered.add(subject.id() + " " + rate);
          int limit = subject == Subject.ETCD ? 2_500 : 5_000;
          return new Turn(subject, rate, false, rate <= limit ? Outcomes.of(1) : Outcomes.BEHIND);
        });
    List<String> warmUp = List.of("valkey 20000", "etcd 20000");
    List<String> round =
        List.of("valkey 2500", "etcd 2500", "valkey 5000", "etcd 5000", "valkey 10000");
    assertThat(offered).isEqualTo(Stream.of(warmUp, round, round).flatMap(List::stream).toList());
    assertThat(latency.report(null).markdown())
        .contains("| 20,000 | Valkey | not sustained |")
        .doesNotContain("snapshot");
  }

  @Test
  void quorateContinuesUntilATurnIncludesASnapshot() throws CommandException {
    int firstExtraTurn = 1 + 2 * Latency.RATES.size() + 1;
    LatencyReport report = runQuorate(Set.of(firstExtraTurn + 2));
    assertThat(report.extraTurns()).extracting(Turn::snapshot).containsExactly(false, false, true);
    assertThat(report.markdown())
        .contains("which followed the rounds", "| 20,000 | Quorate | 9.00 |")
        .contains("| 20,000 | Quorate | 1.00 |");
  }

  @Test
  void snapshotInATurnOfTheTablesNeedsNoExtraTurn() throws CommandException {
    LatencyReport report = runQuorate(Set.of(3));
    assertThat(report.extraTurns()).isEmpty();
    assertThat(report.markdown()).contains("| 5,000 | Quorate | 9.00 |");
  }

  @Test
  void snapshotsInTheWarmUpOrAtOtherRatesDoNotCount() throws CommandException {
    assertThat(runQuorate(Set.of(1, 2)).markdown()).contains("No snapshot fell inside");
  }

  /** The turns with these numbers have a snapshot, and are slow. The warm-up is turn 1. */
  private LatencyReport runQuorate(Set<Integer> snapshots) throws CommandException {
    AtomicInteger number = new AtomicInteger();
    latency.run(
        List.of(Subject.QUORATE),
        (subject, rate, length) -> {
          boolean snapshot = snapshots.contains(number.incrementAndGet());
          return new Turn(subject, rate, snapshot, Outcomes.of(snapshot ? 9 : 1));
        });
    return latency.report(null);
  }
}
