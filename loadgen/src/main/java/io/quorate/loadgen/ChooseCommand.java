package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.charts.json.Json;
import io.quorate.charts.summary.QuorumAdvisor;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.cluster.Topologies;
import io.quorate.loadgen.engine.flags.Flags;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Recommends settings for an application from the results of a sweep. */
@Command(
    description = {
      "Recommends settings for your requirements, from a sweep's results.",
      "Prints a write quorum, MIN_WRITE_QUORUM and read consistency, or"
          + " reports which requirement cannot be met, with the supporting measurements.",
      ""
    })
final class ChooseCommand extends LoadCommand {
  private static final int MAX_NODES = 31;
  private static final double MICROS_PER_MILLI = 1e3;

  @Option(
      names = "--p99",
      paramLabel = "TIME",
      description = "maximum p99 write latency, such as 2ms")
  private @Nullable String p99;

  @Option(
      names = "--lose",
      paramLabel = "N",
      description =
          "how many nodes may be lost while all confirmed writes survive and an election stays possible"
              + " (default ${DEFAULT-VALUE})")
  private String lose = "1";

  @Option(
      names = "--stale",
      paramLabel = "SHARE",
      description = "maximum share of reads that may miss a just-confirmed write, such as 1%%")
  private @Nullable String stale;

  @Option(
      names = "--from",
      paramLabel = "DIR",
      description =
          "the directory of a sweep, ideally run with --staleness (default: run a short one now)")
  private @Nullable Path from;

  @Option(
      names = Topologies.FLAG,
      paramLabel = "LINKS",
      description = "the links of that short sweep, as for sweep")
  private @Nullable String topology;

  @Mixin private final JsonOption json = new JsonOption();

  /** The output of {@code --json}. */
  record Result(String sweep, QuorumAdvisor.@Nullable Choice choice, List<String> explanation) {}

  @Override
  protected int call(Terminal terminal) throws CommandException, IOException {
    QuorumAdvisor.Requirements requirements =
        new QuorumAdvisor.Requirements(
            p99 == null
                ? null
                : (Double)
                    (MICROS_PER_MILLI
                        * Durations.parse("--p99", p99, Flags.MAX_TIMEOUT).toMillis()),
            Flags.integer("--lose", lose, 0, MAX_NODES),
            stale == null ? null : (Double) share("--stale", stale));
    if (from != null) {
      TopologyFlags.reject(Topologies.FLAG, topology, "--from: a sweep has its own links");
    } else if (topology != null) {
      Topologies.parse(topology, TopologyFlags.MAX_FOLLOWERS);
    }
    Path directory = from == null ? sweepNow(terminal) : from;
    Sweep sweep = CompareCommand.read(directory);
    List<String> lines = QuorumAdvisor.lines(sweep, requirements);
    lines.forEach(context().out()::println);
    if (json.isSet()) {
      terminal.println(
          Json.compact(
              new Result(directory.toString(), QuorumAdvisor.choice(sweep, requirements), lines)));
    }
    return 0;
  }

  /** A share such as {@code 1%} or {@code 0.01}. */
  private static double share(String flag, String got) throws CommandException {
    boolean percent = got.endsWith("%");
    String number = percent ? got.substring(0, got.length() - 1) : got;
    double value = Flags.number(flag, number, 0, percent ? 100 : 1);
    return percent ? value / 100 : value;
  }

  private Path sweepNow(Terminal terminal) throws CommandException, IOException {
    Path directory = Flags.defaultOut("choose");
    SweepCommand sweep = new SweepCommand();
    new CommandLine(sweep)
        .setCommandName(terminal.program() + " sweep")
        .parseArgs(
            topology == null ? "--writes=2000" : Topologies.FLAG + "=" + topology,
            "--no-baseline",
            "--staleness",
            "--out=" + directory);
    var progress =
        new Terminal(terminal.in(), context().out(), terminal.err(), terminal.variables());
    if (sweep.run(progress, context().stop(), context().nodeCommand()) != ExitStatus.OK) {
      throw CommandException.failed(
          "the sweep failed, so there are no results to base a choice on");
    }
    return directory;
  }
}
