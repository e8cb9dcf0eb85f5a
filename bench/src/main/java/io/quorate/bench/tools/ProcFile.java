package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What Linux reports about a process; see proc(5). */
public final class ProcFile {
  /** Clock ticks a second in the kernel's figures, {@code USER_HZ}: 100 on every processor. */
  private static final double TICKS_PER_SECOND = 100;

  /** After the name in parentheses, which may hold anything: state is field 3. */
  private static final Pattern AFTER_NAME = Pattern.compile("(?s)^\\d+ \\(.*\\) (.*)$");

  private static final int USER_TIME = 14 - 3;
  private static final int CHILDREN_SYSTEM_TIME = 17 - 3;
  private static final Pattern RESIDENT = Pattern.compile("(?m)^VmRSS:\\s+(\\d+) kB$");
  private static final double BYTES_PER_KB = 1_024;
  private static final double BYTES_PER_MEGABYTE = 1e6;

  private ProcFile() {}

  /** CPU time that the process and its ended children have used, user and system, seconds. */
  public static double cpuSeconds(long pid) throws CommandException {
    return cpuSeconds(read(pid, "stat"));
  }

  /** CPU time of the JIT compilers of all descendants of this process; 0 without {@code /proc}. */
  static double compilerSeconds() {
    return ProcessHandle.current()
        .descendants()
        .mapToDouble(each -> compilerSeconds(each.pid()))
        .sum();
  }

  static double compilerSeconds(long pid) {
    return compilerSecondsByThread(pid).values().stream().mapToDouble(Double::doubleValue).sum();
  }

  /** CPU time of each running JIT compiler of a JVM, by the ID of its thread. */
  public static Map<String, Double> compilerSecondsByThread(long pid) {
    Map<String, Double> seconds = new HashMap<>();
    try (var threads = Files.newDirectoryStream(Path.of("/proc", Long.toString(pid), "task"))) {
      for (Path thread : threads) {
        String stat = threadStat(thread);
        if (stat.contains(" CompilerThre")) {
          seconds.put(thread.getFileName().toString(), cpuSeconds(stat));
        }
      }
    } catch (IOException | CommandException ended) {
      // A process that has ended compiles nothing.
    }
    return seconds;
  }

  /** Empty if the thread has ended. */
  private static String threadStat(Path thread) {
    try {
      return Files.readString(thread.resolve("stat"));
    } catch (IOException ended) {
      return "";
    }
  }

  /** Whether {@code /proc} is available. */
  public static boolean isAvailable() {
    return Files.isReadable(Path.of("/proc/self/stat"));
  }

  /** From the content of {@code /proc/pid/stat}. */
  static double cpuSeconds(String stat) throws CommandException {
    String[] fields = ToolOutput.find("/proc/pid/stat", "times", AFTER_NAME, stat).split(" ", -1);
    try {
      return IntStream.rangeClosed(USER_TIME, CHILDREN_SYSTEM_TIME)
              .mapToLong(field -> Long.parseLong(fields[field]))
              .sum()
          / TICKS_PER_SECOND;
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException garbage) {
      throw ToolOutput.unreadable("/proc/pid/stat", "times", stat);
    }
  }

  /** Resident memory of the process, megabytes (10^6 bytes). */
  public static double residentMegabytes(long pid) throws CommandException {
    return residentMegabytes(read(pid, "status"));
  }

  /**
   * Resident memory of the process or of its largest child, such as a server under a {@link
   * ProcessGuard}.
   */
  public static double residentMegabytesOfLargest(long pid) throws CommandException {
    double largest = residentMegabytes(pid);
    for (ProcessHandle child :
        ProcessHandle.of(pid).stream().flatMap(ProcessHandle::children).toList()) {
      largest = Math.max(largest, residentMegabytes(child.pid()));
    }
    return largest;
  }

  /** From the content of {@code /proc/pid/status}. */
  static double residentMegabytes(String status) throws CommandException {
    return Long.parseLong(ToolOutput.find("/proc/pid/status", "VmRSS", RESIDENT, status))
        * BYTES_PER_KB
        / BYTES_PER_MEGABYTE;
  }

  private static String read(long pid, String file) throws CommandException {
    Path path = Path.of("/proc", Long.toString(pid), file);
    try {
      return Files.readString(path);
    } catch (IOException missing) {
      throw CommandException.failed(
          path + " cannot be read: this needs Linux and a running process");
    }
  }
}
