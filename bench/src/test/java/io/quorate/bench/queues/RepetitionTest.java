package io.quorate.bench.queues;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.command.CommandException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;

final class RepetitionTest {
  private static final Cell CLEAR = Cells.write("400 400 400 400", "400 400 400 400");
  private static final Cell OUTLIER = Cells.write("400 400 400 1000", "400 400 400 400");

  @Test
  void clearCellGetsOneTurnForEachRound() throws CommandException {
    List<Cell> cells = new Repetition(3).measure(() -> List.of(CLEAR));

    assertThat(cells).hasSize(1);
    assertThat(cells.get(0).own().millis()).hasSize(12);
  }

  @Test
  void spareTurnResolvesAnOutlierWithoutDiscardingIt() throws CommandException {
    Queue<Cell> turns = new ArrayDeque<>(List.of(OUTLIER, CLEAR, CLEAR));

    Cell cell = new Repetition(1).measure(() -> List.of(turns.remove())).get(0);

    assertThat(cell.verdict()).isEqualTo(CellVerdict.MET);
    assertThat(cell.own().millis()).hasSize(8).contains(1000.0);
  }

  @Test
  void loadsOfAConditionShareTheSpareTurns() throws CommandException {
    Repetition repetition = new Repetition(1);

    Cell first = repetition.measure(() -> List.of(OUTLIER)).get(0);
    Cell second = repetition.measure(() -> List.of(OUTLIER)).get(0);

    assertThat(first.own().millis()).hasSize(4 * (1 + Repetition.SPARE_TURNS));
    assertThat(first.verdict()).isEqualTo(CellVerdict.UNCLEAR);
    assertThat(second).isEqualTo(OUTLIER);
  }
}
