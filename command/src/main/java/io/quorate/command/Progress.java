package io.quorate.command;

import java.io.PrintStream;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The progress of long work: a bar on a terminal, and elsewhere a line every few seconds. */
public final class Progress implements AutoCloseable {
  private static final int CELLS = 30;
  private static final Duration LINE_INTERVAL = Duration.ofSeconds(5);
  private static final int MIB = 1 << 20;

  private final PrintStream err;
  private final String verb;

  /** Null without a terminal. */
  private final @Nullable Screen screen;

  private final LongSupplier nanoClock;
  private long reportedNanos;
  private boolean barVisible;
  private long bytes;

  Progress(PrintStream err, String verb, @Nullable Screen screen, LongSupplier nanoClock) {
    this.err = err;
    this.verb = verb;
    this.screen = screen;
    this.nanoClock = nanoClock;
    this.reportedNanos = nanoClock.getAsLong();
  }

  /**
   * Reports on standard error.
   *
   * @param verb begins each line, such as "scanned"
   */
  public static Progress on(Terminal terminal, String verb) {
    Screen screen = Screen.isAttached() ? Screen.measure() : null;
    return new Progress(terminal.err(), verb, screen, System::nanoTime);
  }

  /** Reports work that has more to do, even if the estimate of what remains is 0. */
  public void update(long done, long remaining, String unit) {
    long total = done + Math.max(1, remaining);
    String text = (100 * done / total) + "%, " + done + " of ~" + total + " " + unit;
    if (screen != null) {
      int filled = (int) (CELLS * done / total);
      String bar = "[" + "#".repeat(filled) + "-".repeat(CELLS - filled) + "] " + text;
      // A line that wrapped could not be erased.
      err.print(Screen.ERASE_LINE + bar.substring(0, Math.min(bar.length(), screen.columns() - 1)));
      err.flush();
      barVisible = true;
    } else if (nanoClock.getAsLong() - reportedNanos >= LINE_INTERVAL.toNanos()) {
      reportedNanos = nanoClock.getAsLong();
      err.println(verb + " " + text);
    }
  }

  /** Takes the size of each part that was read, and reports each further mebibyte of this many. */
  public LongConsumer ofBytes(long total) {
    bytes = 0;
    return part -> {
      long before = bytes / MIB;
      bytes += part;
      if (bytes / MIB > before) {
        update(bytes / MIB, (total - bytes) / MIB, "MiB");
      }
    };
  }

  /** Erases the bar, so that a line can be printed. The next update draws it again. */
  public void erase() {
    if (barVisible) {
      barVisible = false;
      err.print(Screen.ERASE_LINE);
      err.flush();
    }
  }

  @Override
  public void close() {
    erase();
  }
}
