package io.quorate.cli.inspect;

import io.quorate.command.Screen;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The progress of a scan: a bar on a terminal, and elsewhere a line every few seconds. */
final class ScanProgress implements AutoCloseable {
  private static final int CELLS = 30;
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(5);

  private final PrintStream err;

  /** Null without a terminal. */
  private final @Nullable Screen screen;

  private final LongSupplier nanoClock;
  private long reportedNanos;
  private boolean barVisible;

  ScanProgress(PrintStream err, @Nullable Screen screen, LongSupplier nanoClock) {
    this.err = err;
    this.screen = screen;
    this.nanoClock = nanoClock;
    this.reportedNanos = nanoClock.getAsLong();
  }

  /** Reports a scan that has more to do, even if the estimate of the remaining keys is 0. */
  void update(long done, long remaining) {
    long total = done + Math.max(1, remaining);
    String text = (100 * done / total) + "%, " + done + " of ~" + total + " keys";
    if (screen != null) {
      int filled = (int) (CELLS * done / total);
      String bar = "[" + "#".repeat(filled) + "-".repeat(CELLS - filled) + "] " + text;
      // A line that wrapped could not be erased.
      err.print(Screen.ERASE_LINE + bar.substring(0, Math.min(bar.length(), screen.columns() - 1)));
      err.flush();
      barVisible = true;
    } else if (nanoClock.getAsLong() - reportedNanos >= LINE_INTERVAL.toNanos()) {
      reportedNanos = nanoClock.getAsLong();
      err.println("scanned " + text);
    }
  }

  @Override
  public void close() {
    if (barVisible) {
      err.print(Screen.ERASE_LINE);
      err.flush();
    }
  }
}
