package io.quorate.bench.latency;

import io.quorate.bench.results.TableText;
import io.quorate.bench.tools.Samples;
import io.quorate.command.table.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * All turns of a run, and their tables.
 *
 * @param turns those of the rounds, in order
 * @param extraTurns those that Quorate took afterwards, until one included a snapshot
 * @param failure what ended the run early, or null
 */
public record LatencyReport(
    long keys, List<Turn> turns, List<Turn> extraTurns, @Nullable String failure) {
  static final String NOT_SUSTAINED = "not sustained";

  private static final String NONE = "-";

  /** The turns of one system at one rate. */
  record Point(Subject subject, int rate, List<Outcome> outcomes) {
    Samples samples(Figure figure) {
      return new Samples(outcomes.stream().map(outcome -> outcome.millis(figure)).toList());
    }

    double median(Figure figure) {
      return samples(figure).median();
    }

    /** Whether most rounds sustained the rate. */
    boolean sustained() {
      return Double.isFinite(median(Figure.READ_P50));
    }
  }

  private record Ratio(Point ours, Point theirs) {
    String text(Figure figure) {
      return ours.sustained() && theirs.sustained()
          ? TableText.number(ours.median(figure) / theirs.median(figure))
          : NONE;
    }
  }

  /** In the order of the rates, then of the systems. */
  List<Point> points() {
    List<Point> points = new ArrayList<>();
    for (int rate : Latency.RATES) {
      for (Subject subject : Subject.values()) {
        List<Outcome> outcomes =
            turns.stream()
                .filter(turn -> turn.subject() == subject && turn.rate() == rate)
                .map(Turn::outcome)
                .toList();
        if (!outcomes.isEmpty()) {
          points.add(new Point(subject, rate, outcomes));
        }
      }
    }
    return points;
  }

  /** The turns at a rate of the tables that included a snapshot. */
  List<Turn> snapshotTurns() {
    return Stream.concat(turns.stream(), extraTurns.stream())
        .filter(turn -> turn.snapshot() && Latency.TABLE_RATES.contains(turn.rate()))
        .toList();
  }

  /** Whether any turn of a round has ended. */
  public boolean hasTurns() {
    return !turns.isEmpty();
  }

  public String markdown() {
    List<Point> rows =
        points().stream().filter(point -> Latency.TABLE_RATES.contains(point.rate())).toList();
    return "Milliseconds from the intended send time, with "
        + TableText.number((double) keys)
        + " keys. Each figure is the median of the rounds.\n\n"
        + TableText.markdown(figures(rows, Figure.LATENCIES))
        + ratios(rows)
        + snapshots()
        + "\nThe client's own delays, which are part of each latency:\n\n"
        + TableText.markdown(
            figures(rows, Figure.LATENESS)
                .column("collections", LatencyReport::collections)
                .column("rounds sustained", LatencyReport::sustainedRounds))
        + (failure == null ? "" : "\nFailed: " + failure + "\n");
  }

  private static Table<Point> figures(List<Point> rows, List<Figure> figures) {
    Table<Point> table =
        new Table<>(rows)
            .column("requests a second", row -> TableText.number(row.rate()))
            .column("system", row -> row.subject().title());
    for (Figure figure : figures) {
      table = table.column(figure.title(), row -> millis(row.median(figure)));
    }
    return table;
  }

  private static String ratios(List<Point> rows) {
    List<Ratio> ratios = new ArrayList<>();
    for (Point ours : rows) {
      for (Point theirs : rows) {
        if (ours.subject() == Subject.QUORATE
            && theirs.subject() != Subject.QUORATE
            && ours.rate() == theirs.rate()) {
          ratios.add(new Ratio(ours, theirs));
        }
      }
    }
    Table<Ratio> table =
        new Table<>(ratios)
            .column("requests a second", row -> TableText.number(row.ours().rate()))
            .column("Quorate's multiple of", row -> row.theirs().subject().title());
    for (Figure figure : Figure.LATENCIES) {
      table = table.column(figure.title(), row -> row.text(figure));
    }
    return ratios.isEmpty() ? "" : "\n" + TableText.markdown(table);
  }

  /** A median hides the one turn that has a snapshot, so such turns are also shown singly. */
  private String snapshots() {
    if (turns.stream().noneMatch(turn -> turn.subject() == Subject.QUORATE)) {
      return "";
    }
    List<Point> rows =
        snapshotTurns().stream()
            .map(turn -> new Point(turn.subject(), turn.rate(), List.of(turn.outcome())))
            .toList();
    if (rows.isEmpty()) {
      return "\nNo snapshot fell inside Quorate's turns at these rates.\n";
    }
    return "\nQuorate's leader completed a snapshot inside these turns"
        + (extraTurns.isEmpty() ? "" : ", which followed the rounds")
        + ":\n\n"
        + TableText.markdown(figures(rows, Figure.LATENCIES));
  }

  private static String collections(Point row) {
    return Long.toString(row.outcomes().stream().mapToLong(Outcome::collections).sum());
  }

  private static String sustainedRounds(Point row) {
    return row.outcomes().stream().filter(Outcome::sustained).count()
        + " of "
        + row.outcomes().size();
  }

  private static String millis(double millis) {
    return Double.isFinite(millis) ? TableText.number(millis) : NOT_SUSTAINED;
  }

  /** One line for the terminal while the bench runs. */
  static String line(Turn turn, Duration length) {
    Outcome outcome = turn.outcome();
    String result =
        outcome.sustained()
            ? Stream.of(Figure.READ_P99, Figure.WRITE_P99)
                .map(figure -> figure.title() + " " + millis(outcome.millis(figure)) + " ms")
                .collect(Collectors.joining(", "))
            : NOT_SUSTAINED + ", " + outcome.shortfall();
    return String.format(
        Locale.ROOT,
        "%s, %,d/s for %d s: %s%s",
        turn.subject().title(),
        turn.rate(),
        length.toSeconds(),
        result,
        turn.snapshot() ? ", with a snapshot" : "");
  }
}
