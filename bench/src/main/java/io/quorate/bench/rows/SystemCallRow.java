package io.quorate.bench.rows;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Series;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Command;
import io.quorate.bench.tools.StraceReport;
import io.quorate.bench.tools.Tool;
import io.quorate.bench.tools.ToolOutput;
import io.quorate.bench.tools.Wrk;
import io.quorate.bench.tools.WrkReport;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * System calls of all threads of the leader while it serves PUTs, divided by the PUTs. strace slows
 * down each call, so the leader handles more requests at once: the count is that of a loaded
 * leader.
 */
public final class SystemCallRow implements Experiment {
  private static final int CONNECTIONS = 64;
  private static final Duration ATTACH_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(50);
  private static final int QUORUM = 1;

  @Override
  public Set<Row> rows() {
    return Set.of(Row.SYSTEM_CALLS);
  }

  @Override
  public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
    Series perPut = new Series();
    Series perSecond = new Series();
    Wrk wrk = new Wrk(bench);
    try (LocalCluster cluster = bench.cluster(Bench.FOLLOWERS)) {
      NodeUrl url = cluster.leader();
      List<NodeProcess> nodes = cluster.nodes();
      long leader = nodes.get(nodes.size() - 1).pid();
      wrk.run(url, CONNECTIONS, bench.plan().warmup(), Wrk.Script.PUT, QUORUM);
      for (int round = 1; round <= bench.plan().rounds(); round++) {
        bench.printRound("system calls", round);
        Path file = bench.scratch().resolve("strace-" + round + ".txt");
        try (Command strace = attach(bench, leader, file)) {
          WrkReport report = wrk.run(url, CONNECTIONS, bench.plan().turn(), Wrk.Script.PUT, QUORUM);
          if (!strace.isRunning()) {
            throw CommandException.failed(
                "strace ended before the turn did: " + ToolOutput.excerpt(strace.printed()));
          }
          String printed = strace.end();
          perPut.add((double) calls(file, printed) / report.requests());
          perSecond.add(report.perSecond());
        }
      }
    }
    String measured =
        String.format(
            Locale.ROOT,
            "median of %d rounds, strace -c, at the %,.0f writes/s that it leaves; w=%s",
            bench.plan().rounds(),
            perSecond.samples().median(),
            QUORUM);
    results.add(Result.measured(Row.SYSTEM_CALLS, perPut.samples(), measured));
  }

  private static Command attach(Bench bench, long pid, Path file) throws CommandException {
    Command strace =
        Command.start(
            "strace",
            List.of(
                Tool.STRACE.path(), "-c", "-f", "-o", file.toString(), "-p", Long.toString(pid)),
            bench.scratch());
    try {
      long deadlineNanos = System.nanoTime() + ATTACH_TIMEOUT.toNanos();
      while (!strace.printed().contains(" attached")) {
        if (!strace.isRunning() || System.nanoTime() > deadlineNanos) {
          throw notAttached(strace.printed());
        }
        bench.pause(POLL);
      }
      return strace;
    } catch (CommandException failure) {
      strace.close();
      throw failure;
    }
  }

  /** Why strace did not attach, according to its output. */
  public static CommandException notAttached(String printed) {
    return printed.contains("ptrace(")
        ? CommandException.failed(
            "strace may not attach to the leader: " + ToolOutput.excerpt(printed))
        : ToolOutput.unreadable("strace", "'attached'", printed);
  }

  private static long calls(Path file, String printed) throws CommandException {
    try {
      return StraceReport.calls(Files.readString(file));
    } catch (IOException missing) {
      throw ToolOutput.unreadable("strace", "table of calls", printed);
    }
  }
}
