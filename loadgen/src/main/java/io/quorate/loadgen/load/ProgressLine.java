package io.quorate.loadgen.load;

import java.io.Console;
import java.io.PrintStream;
import java.time.Duration;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The progress of a command: on a terminal one line that changes in place, elsewhere a line every
 * few seconds. Used by one thread.
 */
public final class ProgressLine {
  private static final Duration LIVE_INTERVAL = Duration.ofMillis(200);
  private static final Duration PLAIN_INTERVAL = Duration.ofSeconds(5);
  private static final String ERASE_LINE = "\r\u001b[K";

  private static final Pattern COLUMNS = Pattern.compile("[1-9]\\d{1,3}");
  private static final int DEFAULT_COLUMNS = 80;

  private final PrintStream out;
  private final boolean live;
  private final int columns;
  private long lastNanos = System.nanoTime();
  private boolean lineVisible;

  public ProgressLine(PrintStream out, boolean live) {
    this(out, live, columns());
  }

  /**
   * @param columns how wide the terminal is: a line that wrapped could not be erased
   */
  ProgressLine(PrintStream out, boolean live, int columns) {
    this.out = out;
    this.live = live;
    this.columns = columns;
  }

  private static int columns() {
    String set = System.getenv("COLUMNS");
    return set != null && COLUMNS.matcher(set).matches() ? Integer.parseInt(set) : DEFAULT_COLUMNS;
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
      out.print(ERASE_LINE + text.substring(0, Math.min(text.length(), columns - 1)));
      out.flush();
      lineVisible = true;
    } else {
      out.println(line.get());
    }
  }

  /** Prints a permanent line. */
  public void print(String line) {
    if (lineVisible) {
      out.print(ERASE_LINE);
      lineVisible = false;
    }
    out.println(line);
    lastNanos = System.nanoTime();
  }

  /** Whether output goes to a terminal: from JDK 22 on, a console alone does not prove that. */
  @SuppressWarnings("SystemConsoleNull")
  public static boolean onTerminal() {
    Console console = System.console();
    if (console == null) {
      return false;
    }
    try {
      return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (NoSuchMethodException olderThan22) {
      return true;
    } catch (ReflectiveOperationException failed) {
      throw new IllegalStateException(failed);
    }
  }
}
