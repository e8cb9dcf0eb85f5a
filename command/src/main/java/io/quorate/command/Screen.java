package io.quorate.command;

import java.io.Console;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/** The size of the terminal's window, which Java does not report. */
public record Screen(int rows, int columns) {
  public static final String ERASE_LINE = "\r\u001b[K";

  private static final Pattern LENGTH = Pattern.compile("[1-9]\\d{1,3}");
  private static final int DEFAULT_ROWS = 24;
  private static final int DEFAULT_COLUMNS = 80;

  /** Whether output goes to a terminal: from JDK 22 on, a console alone does not prove that. */
  @SuppressWarnings("SystemConsoleNull")
  public static boolean isAttached() {
    Console console = System.console();
    if (console == null || "dumb".equals(System.getenv("TERM"))) {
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

  /** As {@link #isAttached}, but on Linux also if standard input is redirected, as in a loop. */
  static boolean showsOutput() {
    try {
      String device = Files.readSymbolicLink(Path.of("/proc/self/fd/1")).toString();
      return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty");
    } catch (IOException notLinux) {
      return isAttached();
    }
  }

  /** The size that {@code stty} reports. A terminal that reports none counts as 80 by 24. */
  public static Screen measure() {
    String[] size = fromStty().split(" ", -1);
    return new Screen(
        length(size[0], DEFAULT_ROWS), length(size[size.length - 1], DEFAULT_COLUMNS));
  }

  private static int length(String measured, int fallback) {
    return LENGTH.matcher(measured).matches() ? Integer.parseInt(measured) : fallback;
  }

  /** The rows and the columns. Empty if there is no stty, or standard input is no terminal. */
  private static String fromStty() {
    ProcessBuilder stty =
        new ProcessBuilder("stty", "size")
            .redirectInput(ProcessBuilder.Redirect.INHERIT)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    try (InputStream out = stty.start().getInputStream()) {
      return new String(out.readAllBytes(), StandardCharsets.US_ASCII).strip();
    } catch (IOException missing) {
      return "";
    }
  }
}
