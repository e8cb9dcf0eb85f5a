package io.quorate.command;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongSupplier;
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
  private final LongSupplier nanoClock;
  private long lastNanos;
  private boolean lineVisible;

  public ProgressLine(PrintStream out, boolean live) {
    this(out, live, live ? Screen.measure().columns() : Integer.MAX_VALUE, System::nanoTime);
  }

  /**
   * @param columns how wide the terminal is: a line that wrapped could not be erased
   */
  public ProgressLine(PrintStream out, boolean live, int columns, LongSupplier nanoClock) {
    this.out = out;
    this.live = live;
    this.columns = columns;
    this.nanoClock = nanoClock;
    this.lastNanos = nanoClock.getAsLong();
  }

  public static ProgressLine silent() {
    var nowhere = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    return new ProgressLine(nowhere, false);
  }

  /** A bar of this many cells. */
  public static String bar(int filled, int cells) {
    return "[" + "#".repeat(filled) + "-".repeat(cells - filled) + "]";
  }

  boolean isLive() {
    return live;
  }

  /** Shows the line, unless the last one was shown only just before. */
  public void update(Supplier<String> line) {
    long nowNanos = nanoClock.getAsLong();
    Duration interval = live ? LIVE_INTERVAL : PLAIN_INTERVAL;
    if (nowNanos - lastNanos < interval.toNanos()) {
      return;
    }
    lastNanos = nowNanos;
    if (live) {
      draw(line.get());
    } else {
      out.println(line.get());
    }
  }

  /** Replaces the line at once. Only for a terminal. */
  public void draw(String text) {
    String shown = ControlCharacters.escape(text);
    replaceLine(shown.substring(0, Math.min(shown.length(), columns - 1)));
    lineVisible = true;
  }

  /** Erases the line, so that other text can be printed. */
  public void erase() {
    if (lineVisible) {
      replaceLine("");
      lineVisible = false;
    }
  }

  /** Writes bytes, because a {@link TextPrinter} would escape the control sequence. */
  private void replaceLine(String text) {
    out.writeBytes((Screen.ERASE_LINE + text).getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** Prints a permanent line. */
  public void print(String line) {
    erase();
    out.println(line);
    lastNanos = nanoClock.getAsLong();
  }
}
