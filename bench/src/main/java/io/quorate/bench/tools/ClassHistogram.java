package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.util.regex.Pattern;

/** What {@code jcmd PID GC.class_histogram} prints, after a full collection of its own. */
public final class ClassHistogram {
  private static final Pattern TOTAL = Pattern.compile("(?m)^Total\\s+\\d+\\s+(\\d+)\\s*$");

  private ClassHistogram() {}

  /** Bytes of all objects that are alive. */
  public static long liveBytes(String printed) throws CommandException {
    return Long.parseLong(ToolOutput.find("jcmd", "total", TOTAL, printed));
  }
}
