package io.quorate.bench.queues;

import io.quorate.command.CommandException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Decides how many turns the loads of one condition get, and pools the calls of those turns. */
final class Repetition {
  /** For all loads of the condition together, which keeps the whole table below 20 minutes. */
  static final int SPARE_TURNS = 2;

  /** One turn of a load. */
  interface Turn {
    List<Cell> run() throws CommandException;
  }

  private final int rounds;
  private int spareTurns = SPARE_TURNS;

  Repetition(int rounds) {
    this.rounds = rounds;
  }

  /** Runs a turn for each round, and spare turns while a verdict is unclear. */
  List<Cell> measure(Turn turn) throws CommandException {
    Map<Cell.Subject, Cell> cells = new LinkedHashMap<>();
    for (int round = 0; round < rounds; round++) {
      add(turn, cells);
    }
    while (spareTurns > 0
        && cells.values().stream().anyMatch(cell -> cell.verdict() == CellVerdict.UNCLEAR)) {
      spareTurns--;
      add(turn, cells);
    }
    return List.copyOf(cells.values());
  }

  private static void add(Turn turn, Map<Cell.Subject, Cell> cells) throws CommandException {
    for (Cell cell : turn.run()) {
      cells.merge(cell.subject(), cell, Cell::plus);
    }
  }
}
