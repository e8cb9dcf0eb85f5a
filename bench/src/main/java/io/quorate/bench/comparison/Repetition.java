package io.quorate.bench.comparison;

import io.quorate.command.CommandException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Decides how many turns rows get, and pools the readings of those turns. */
public final class Repetition {

  /** Measures some rows once. */
  public interface Turn {
    /**
     * Returns new readings. A row may occur several times.
     *
     * @param settled the subjects of the rows that the turn may leave out
     */
    List<ComparedRow> run(Set<Subject> settled) throws CommandException;
  }

  private final int rounds;

  /** The rows of each call of {@link #measure}, including one that has failed. */
  private final List<Map<Subject, ComparedRow>> pools = new ArrayList<>();

  /** Shared by all calls of {@link #measure}, which bounds their time. */
  private int spareTurns;

  Repetition(int rounds, int spareTurns) {
    this.rounds = rounds;
    this.spareTurns = spareTurns;
  }

  /** Runs a turn for each round, and spare turns while a verdict is in doubt. */
  public void measure(Turn turn) throws CommandException {
    Map<Subject, ComparedRow> pool = new LinkedHashMap<>();
    pools.add(pool);
    for (int round = 0; round < rounds; round++) {
      add(turn.run(subjects(pool, verdict -> verdict == RowVerdict.FAILED)), pool);
    }
    while (spareTurns > 0 && !subjects(pool, RowVerdict::isInDoubt).isEmpty()) {
      spareTurns--;
      add(turn.run(subjects(pool, verdict -> !verdict.isInDoubt())), pool);
    }
  }

  private static Set<Subject> subjects(Map<Subject, ComparedRow> pool, Predicate<RowVerdict> test) {
    return pool.values().stream()
        .filter(row -> test.test(row.verdict()))
        .map(ComparedRow::subject)
        .collect(Collectors.toSet());
  }

  private static void add(List<ComparedRow> rows, Map<Subject, ComparedRow> pool) {
    rows.forEach(row -> pool.merge(row.subject(), row, ComparedRow::plus));
  }

  List<ComparedRow> rows() {
    return pools.stream().flatMap(pool -> pool.values().stream()).toList();
  }
}
