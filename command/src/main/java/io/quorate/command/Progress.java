package io.quorate.command;

import java.util.function.LongConsumer;

/** Shows counted work on a {@link ProgressLine}, with a bar on a terminal. */
public final class Progress implements AutoCloseable {
  private static final int CELLS = 30;
  private static final int MIB = 1 << 20;

  private final ProgressLine line;
  private final String verb;
  private long bytes;

  Progress(ProgressLine line, String verb) {
    this.line = line;
    this.verb = verb;
  }

  /**
   * Reports on standard error.
   *
   * @param verb begins each line, such as "scanned"
   */
  public static Progress on(Terminal terminal, String verb) {
    return new Progress(new ProgressLine(terminal.err(), Screen.isAttached()), verb);
  }

  /** Reports work that has more to do, even if the estimate of what remains is 0. */
  public void update(long done, long remaining, String unit) {
    long total = done + Math.max(1, remaining);
    String text = (100 * done / total) + "%, " + done + " of ~" + total + " " + unit;
    if (line.isLive()) {
      line.draw(ProgressLine.bar((int) (CELLS * done / total), CELLS) + " " + text);
    } else {
      line.update(() -> verb + " " + text);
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
    line.erase();
  }

  @Override
  public void close() {
    erase();
  }
}
