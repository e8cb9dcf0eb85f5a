package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts the system calls and thread switches of a running process, with {@code perf stat}. */
public final class KernelCounters implements AutoCloseable {
  private static final String CALLS = "raw_syscalls:sys_enter";
  private static final String SWITCHES = "context-switches";
  private static final String READY = "counting";

  /** The totals of all threads. */
  public record Counts(long systemCalls, long threadSwitches) {}

  private final Process perf;
  private final BufferedReader output;

  private KernelCounters(Process perf) {
    this.perf = perf;
    this.output = perf.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Returns once the kernel counts.
   *
   * @throws CommandException if perf is missing, or may not read these events
   */
  public static KernelCounters start(long pid) throws CommandException {
    if (Tool.PERF.find() == null) {
      throw CommandException.failed(Tool.PERF.missing());
    }
    // perf counts while its command runs, and that one ends with its input.
    List<String> command =
        List.of(
            Tool.PERF.path(),
            "stat",
            "-x,",
            "--event=" + CALLS + "," + SWITCHES,
            "--pid=" + pid,
            "sh",
            "-c",
            "echo " + READY + "; cat");
    ProcessBuilder builder = Launcher.builder(command).redirectErrorStream(true);
    builder.environment().put("LC_ALL", "C");
    try {
      KernelCounters counters = new KernelCounters(builder.start());
      counters.awaitReady();
      return counters;
    } catch (IOException failed) {
      throw CommandException.failed("perf cannot be started: " + failed.getMessage());
    }
  }

  private void awaitReady() throws IOException, CommandException {
    StringBuilder printed = new StringBuilder();
    for (String line = output.readLine(); !READY.equals(line); line = output.readLine()) {
      if (line == null) {
        throw CommandException.failed(
            "perf cannot count: " + ToolOutput.excerpt(printed.toString()));
      }
      printed.append(line).append('\n');
    }
  }

  /** Returns the counts since the start. */
  public Counts stop() throws CommandException {
    close();
    return parse(output.lines().collect(Collectors.joining("\n")));
  }

  static Counts parse(String printed) throws CommandException {
    return new Counts(count(CALLS, printed), count(SWITCHES, printed));
  }

  private static long count(String event, String printed) throws CommandException {
    Pattern line = Pattern.compile("(?m)^(\\d+),," + event + ",");
    return Long.parseLong(ToolOutput.find("perf", event, line, printed));
  }

  @Override
  public void close() {
    try {
      perf.getOutputStream().close();
    } catch (IOException failed) {
      perf.destroy();
    }
    Launcher.awaitExitOrKill(perf, Duration.ofSeconds(30));
  }
}
