package io.quorate.loadgen.engine.sweep.progress;

import io.quorate.command.ProgressLine;
import java.util.Locale;
import java.util.function.LongSupplier;

/** How far a sweep has come, from the expected durations of its steps. Not thread-safe. */
final class ProgressBar {
  private static final int MAX_CELLS = 30;
  private static final int MIN_CELLS = 5;

  /** For the text beside the bar, so that the bar keeps its length. */
  private static final int TEXT_COLUMNS = 36;

  /** The estimates may be used up before the sweep ends. */
  private static final double MAX_SHARE = 0.99;

  private final double totalSeconds;
  private final LongSupplier clock;
  private final long startNanos;
  private String label = "starting";

  /** The expected duration of the steps that have ended. */
  private double doneSeconds;

  private double stepSeconds;
  private long stepStartNanos;

  ProgressBar(double totalSeconds, LongSupplier clock) {
    this.totalSeconds = totalSeconds;
    this.clock = clock;
    startNanos = clock.getAsLong();
    stepStartNanos = startNanos;
  }

  /** Ends the current step, and begins one that should take this long. */
  void step(String name, double seconds) {
    doneSeconds += stepSeconds;
    label = name;
    stepSeconds = seconds;
    stepStartNanos = clock.getAsLong();
  }

  /** Leaves the last column free: a line that wrapped could not be erased. */
  String line(int columns) {
    long nowNanos = clock.getAsLong();
    double done = doneSeconds + Math.min(stepSeconds, (nowNanos - stepStartNanos) / 1e9);
    double share = Math.min(MAX_SHARE, done / totalSeconds);
    int cells = Math.max(MIN_CELLS, Math.min(MAX_CELLS, columns - TEXT_COLUMNS));
    int filled = (int) Math.round(share * cells);
    double elapsed = (nowNanos - startNanos) / 1e9;
    String line =
        String.format(
            Locale.ROOT,
            "%s %2.0f %%  %s of ~%s  %s",
            ProgressLine.bar(filled, cells),
            100 * share,
            time(elapsed),
            time(elapsed + (1 - share) * totalSeconds),
            label);
    return line.substring(0, Math.min(line.length(), columns - 1));
  }

  private static String time(double seconds) {
    long whole = Math.round(seconds);
    return String.format(Locale.ROOT, "%d:%02d", whole / 60, whole % 60);
  }
}
