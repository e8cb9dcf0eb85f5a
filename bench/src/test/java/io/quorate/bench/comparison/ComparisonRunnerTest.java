package io.quorate.bench.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.comparison.RowSet.Group;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ComparisonRunnerTest {
  private static final int ROUNDS = 2;
  private static final int SPARE_TURNS = 3;
  private static final ComparedRow MET = row(RowVerdict.MET);
  private static final ComparedRow UNCLEAR = row(RowVerdict.UNCLEAR);

  private final StopSignal stop = new StopSignal();

  private record Groups(Legend legend, List<Group> groups) implements RowSet {}

  @Test
  void onlyARowInDoubtGetsSpareTurnsAndAFailedRowIsNotRepeated() {
    ComparisonReport report = run(group("a", turn(MET, UNCLEAR, row(RowVerdict.FAILED))));

    assertThat(turnsOfEachRow(report)).containsExactly(ROUNDS, ROUNDS + SPARE_TURNS, 1);
  }

  @Test
  void measurementsOfARepetitionShareItsSpareTurns() {
    ComparisonReport report = run(group("a", turn(UNCLEAR), turn(row(RowVerdict.SUPERLINEAR))));

    assertThat(turnsOfEachRow(report)).containsExactly(ROUNDS + SPARE_TURNS, ROUNDS);
  }

  @Test
  void groupThatFailsKeepsItsRowsAndDoesNotStopTheNext() {
    Repetition.Turn breaking =
        settled -> {
          throw CommandException.failed("it broke");
        };

    ComparisonReport report = run(group("a", turn(MET), breaking), group("b", turn(UNCLEAR)));

    assertThat(report.rows())
        .extracting(ComparedRow::verdict)
        .containsExactly(RowVerdict.MET, RowVerdict.UNCLEAR);
    assertThat(report.problems()).containsExactly("a: it broke");
  }

  @Test
  void noGroupStartsAfterAStop() {
    ComparisonReport report = run(new Group("a", runner -> stop.request()), group("b", turn(MET)));

    assertThat(report.rows()).isEmpty();
    assertThat(report.markdown()).contains("Incomplete: b: " + StopSignal.STOPPED);
  }

  private static ComparedRow row(RowVerdict verdict) {
    return FixedJudge.row(verdict.label(), verdict, Readings.of(1), Readings.of(1));
  }

  /** Leaves out the rows that are settled. */
  private static Repetition.Turn turn(ComparedRow... rows) {
    return settled -> Stream.of(rows).filter(row -> !settled.contains(row.subject())).toList();
  }

  private static Group group(String name, Repetition.Turn... turns) {
    return new Group(
        name,
        runner -> {
          Repetition repetition = runner.repetition(SPARE_TURNS);
          for (Repetition.Turn turn : turns) {
            repetition.measure(turn);
          }
        });
  }

  private static List<Integer> turnsOfEachRow(ComparisonReport report) {
    return report.rows().stream().map(row -> row.first().values().size()).toList();
  }

  private ComparisonReport run(Group... groups) {
    CommandContext context = new CommandContext(System.out, false, stop, List.of("false"));
    try (HttpClient client = new HttpClient()) {
      return ComparisonRunner.run(
          new Bench(Plan.quick(ROUNDS), client, context, Path.of(""), Path.of("")),
          new Groups(new RowSet.Legend("test", "new", "old", "A note."), List.of(groups)));
    }
  }
}
