package io.quorate.loadgen.engine.monitor;

import io.quorate.command.Screen;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * The progress of a command: on a terminal one line that changes in place, elsewhere a line every
 * few seconds. Used by one thread.
 */
public final class ProgressLine {
  private static final Duration LIVE_INTERVAL = Duration.ofMillis(200);
  private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(5);

  private final PrintStream out;
  private final boolean live;
  private final int columns;
  private long lastNanos = System.nanoTime();
  private boolean lineVisible;

  public ProgressLine(PrintStream out, boolean live) {
    this(out, live, live ? Screen.measure().columns() : Integer.MAX_VALUE);
  }

  /**
   * @param columns how wide the terminal is: a line that wrapped could not be erased
   */
  ProgressLine(PrintStream out, boolean live, int columns) {
    this.out = out;
    this.live = live;
    this.columns = columns;
  }

  public static ProgressLine silent() {
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    return new ProgressLine(nowhere, false);
  }

  /** Shows the line, unless the last one was shown only just before. */
  void update(Supplier<String> line) {
    long nowNanos = System.nanoTime();
    Duration interval = live ? LIVE_INTERVAL : PLAIN_INTERVAL;
    if (nowNanos - lastNanos < interval.toNanos()) {
      return;
    }
    lastNanos = nowNanos;
    if (live) {
      String text = line.get();
      out.print(Screen.ERASE_LINE + text.substring(0, Math.min(text.length(), columns - 1)));
      out.flush();
      lineVisible = true;
    } else {
      out.println(line.get());
    }
  }

  /** Prints a permanent line. */
  public void print(String line) {
    if (lineVisible) {
      out.print(Screen.ERASE_LINE);
      lineVisible = false;
    }
    out.println(line);
    lastNanos = System.nanoTime();
  }
}
