package io.quorate.bench;

import io.quorate.bench.app.Application.Load;
import io.quorate.bench.builds.Build;
import io.quorate.bench.builds.BuildComparison;
import io.quorate.bench.builds.BuildReport;
import io.quorate.bench.overload.Overload;
import io.quorate.bench.overload.OverloadPicture;
import io.quorate.bench.overload.OverloadReport;
import io.quorate.bench.overload.OverloadRun;
import io.quorate.bench.overload.Scenario;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.queues.Checkout;
import io.quorate.bench.queues.Condition;
import io.quorate.bench.queues.QueueComparison;
import io.quorate.bench.queues.QueueReport;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Versions;
import io.quorate.bench.rows.ApplicationRows;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.loadgen.LoadCommand;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.flags.Flags;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Measures the rows of the table. */
@Command(
    description = {
      "Measures all published figures, and those of alternatives such as Valkey.",
      "Measures Quorate side by side with Valkey, etcd, ZooKeeper, nginx and bare Netty on this machine,"
          + " and by itself, and compares every figure with its target. Uses wrk, valkey-server, etcd,"
          + " nginx, openssl, node, npm and python3; a row whose tool is missing is skipped.",
      "Sends to loopback only, and stops every process it starts. The machine should be idle.",
      "Exit status: 0 when every row was measured or skipped for a missing tool, whatever the"
          + " verdicts; 1 when a measurement failed or was stopped, 2 for bad input.",
      ""
    })
final class BenchCommand extends LoadCommand {
  private static final int MAX_ROUNDS = 100;

  @Option(
      names = "--rounds",
      paramLabel = "K",
      description =
          "turns of each compared system (default "
              + Plan.DEFAULT_ROUNDS
              + "; "
              + BuildComparison.DEFAULT_ROUNDS
              + " for two builds; "
              + QueueComparison.DEFAULT_ROUNDS
              + " with --queues; "
              + Plan.QUICK_ROUNDS
              + " with --quick)")
  private @Nullable String rounds;

  @Option(names = "--quick", description = "shorter and fewer turns: half the time, less exact")
  private boolean quick;

  @Option(
      names = "--only",
      paramLabel = "ROW[,ROW]",
      description = "measure only these rows; a wrong name lists all rows")
  private @Nullable String only;

  @Option(
      names = "--scaling",
      description =
          "instead of the table: how throughput and p99 grow with connections, value size, keys,"
              + " followers and event loops")
  private boolean scaling;

  @Option(
      names = "--overload",
      description =
          "instead of the table: what Quorate and etcd serve when they are offered up to ten times"
              + " their capacity of CPU time, the leader's uplink or the disks")
  private boolean overload;

  @Option(
      names = "--queues",
      description =
          "instead of the table: how long bursts, writes and locks take with the nodes and clients of"
              + " two builds, on distant or narrow links and slow disks; needs --against")
  private boolean queues;

  @Option(
      names = "--against",
      paramLabel = "PATH",
      description =
          "instead of the table: compare this build's nodes with those in another server.jar, under"
              + " ycsb-a or the workload that --only names; with --queues, the other build's checkout")
  private @Nullable String against;

  @Option(
      names = "--against-options",
      paramLabel = "FILE",
      description =
          "the same, but the other nodes get the JVM options in this file instead of their own;"
              + " without --against, they are of this build")
  private @Nullable String againstOptions;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "where the results go (default out/bench-<timestamp>), and the data of each row until its"
              + " end")
  private @Nullable String out;

  @Override
  protected int call(Terminal terminal) throws CommandException {
    if (queues) {
      return compareQueues(terminal);
    }
    boolean builds = against != null || againstOptions != null;
    int fullRounds = builds ? BuildComparison.DEFAULT_ROUNDS : Plan.DEFAULT_ROUNDS;
    int roundCount = roundCount(quick ? Plan.QUICK_ROUNDS : fullRounds);
    if (overload && (scaling || builds)) {
      throw CommandException.badUsage("--overload takes no --scaling or --against");
    }
    Set<Row> requested = only == null || overload ? EnumSet.allOf(Row.class) : rows(only);
    Set<Scenario> scenarios =
        only != null && overload
            ? named(only, Scenario.class, Scenario::id)
            : EnumSet.allOf(Scenario.class);
    if (scaling && only != null) {
      throw CommandException.flag("--only", only, "nothing together with --scaling");
    }
    if (scaling && rounds != null) {
      throw CommandException.badUsage("--scaling takes one turn a point and no --rounds");
    }
    if (builds && scaling) {
      throw CommandException.badUsage("--scaling measures one build: leave out --against");
    }
    if (builds && roundCount < 2) {
      throw CommandException.badUsage("--rounds: comparing two builds takes at least 2");
    }
    return run(
        terminal,
        quick ? Plan.quick(roundCount) : Plan.full(roundCount),
        (bench, directory, date, typed) -> {
          if (builds) {
            return builds(
                bench, only == null ? Set.of(Row.YCSB_A) : requested, directory, date, typed);
          }
          if (overload) {
            return overload(bench, scenarios, directory, date, typed);
          }
          return scaling
              ? curves(bench, directory, date, typed)
              : table(bench, requested, directory, date, typed);
        });
  }

  private int compareQueues(Terminal terminal) throws CommandException {
    if (overload || scaling || quick || againstOptions != null) {
      throw CommandException.badUsage(
          "--queues takes no --overload, --scaling, --quick or --against-options");
    }
    if (against == null) {
      throw CommandException.badUsage("--queues needs --against, with the other build's checkout");
    }
    Path other = Path.of(against);
    Set<Condition> conditions =
        only == null ? EnumSet.allOf(Condition.class) : named(only, Condition.class, Condition::id);
    return run(
        terminal,
        Plan.full(roundCount(QueueComparison.DEFAULT_ROUNDS)),
        (bench, directory, date, typed) ->
            queues(bench, other, conditions, directory, date, typed));
  }

  private int roundCount(int byDefault) throws CommandException {
    return rounds == null ? byDefault : Flags.integer("--rounds", rounds, 1, MAX_ROUNDS);
  }

  /** Measures, writes the results to the directory, and returns the exit status. */
  private interface Mode {
    int run(Bench bench, Path directory, String date, String typed) throws CommandException;
  }

  private int run(Terminal terminal, Plan plan, Mode mode) throws CommandException {
    Path directory = out == null ? Flags.defaultOut("bench") : Path.of(out);
    String date =
        ZonedDateTime.now(ZoneId.systemDefault())
            .truncatedTo(ChronoUnit.SECONDS)
            .format(DateTimeFormatter.ISO_OFFSET_DATE_TIME);
    String typed = String.join(" ", commandLine(terminal));
    createDirectory(directory);
    try (ScratchDirectory scratch =
            new ScratchDirectory(ScratchDirectory.temporary("quorate-bench-", "output"));
        HttpClient client = new HttpClient()) {
      Bench bench =
          new Bench(plan, client, context(), scratch.path(), directory).withHeap(Bench.HEAP);
      return mode.run(bench, directory, date, typed);
    }
  }

  private int table(Bench bench, Set<Row> requested, Path directory, String date, String typed)
      throws CommandException {
    Map<String, String> tools = Versions.of(bench);
    String commit = Versions.commit(bench, sources());
    if (!Versions.isCleanCommit(commit)) {
      bench.printProgress("the commit is " + commit + ", so these results cannot be published");
    }
    double fsyncMillis = RealDisk.fsyncMillis(directory);
    Results results = new Results(context().out());
    Experiments.measure(Experiments.all(sources()), bench, requested, results);
    Run run =
        new Run(
            typed,
            date,
            commit,
            bench.plan().rounds(),
            bench.plan().turn().toSeconds(),
            bench.plan().largeStoreKeys(),
            fsyncMillis,
            Machine.here(),
            tools,
            results.warmUps(),
            results.costs(),
            results.all());
    String markdown = MarkdownReport.of(run);
    write(directory.resolve("bench.json"), JsonReport.of(run));
    write(directory.resolve("bench.md"), markdown);
    context().out().println();
    context().out().print(markdown);
    context().out().println();
    context().out().println("written to " + directory.resolve("bench.{json,md}"));
    boolean stopped = context().stop().isRequested();
    return stopped || results.anyFailed() ? ExitStatus.FAILED : 0;
  }

  private int curves(Bench bench, Path directory, String date, String typed)
      throws CommandException {
    List<ScalingCurve> measured = new Scaling(bench).measure();
    String markdown = heading(typed, date) + ScalingReport.markdown(measured);
    write(directory.resolve("scaling.json"), ScalingReport.json(measured));
    write(directory.resolve("scaling.md"), markdown);
    ScalingReport.draw(measured, directory);
    context().out().println();
    context().out().print(markdown);
    context().out().println("written to " + directory);
    boolean broken = measured.stream().anyMatch(ScalingCurve::isBroken);
    return context().stop().isRequested() || broken ? ExitStatus.FAILED : 0;
  }

  private int overload(
      Bench bench, Set<Scenario> scenarios, Path directory, String date, String typed)
      throws CommandException {
    requireRealDisk(directory);
    String etcd = Objects.requireNonNull(Versions.of(bench).get(Tool.ETCD.command()));
    String commit = Versions.commit(bench, sources());
    Overload measured = new Overload(bench);
    measured.measure(scenarios);
    OverloadRun run =
        new OverloadRun(
            typed,
            date,
            commit,
            Machine.here(),
            etcd,
            bench.plan().rounds(),
            bench.plan().overloadStep().toSeconds(),
            measured.curves(),
            measured.problems());
    String markdown = OverloadReport.markdown(run);
    write(directory.resolve("overload.json"), Json.pretty(run));
    write(directory.resolve("overload.md"), markdown);
    if (!run.curves().isEmpty()) {
      try {
        OverloadPicture.of(run).write(directory);
      } catch (IOException failed) {
        throw CommandException.failed("cannot write the chart to " + directory + ": " + failed);
      }
    }
    context().out().println();
    context().out().print(markdown);
    context().out().println("written to " + directory.resolve("overload.{json,md,svg,png}"));
    return context().stop().isRequested() || !run.problems().isEmpty() ? ExitStatus.FAILED : 0;
  }

  private static void requireRealDisk(Path directory) throws CommandException {
    String unsuitable = RealDisk.unsuitableReason(directory);
    if (unsuitable != null) {
      throw CommandException.badUsage(unsuitable);
    }
  }

  private int builds(Bench bench, Set<Row> requested, Path directory, String date, String typed)
      throws CommandException {
    Load load = onlyLoad(requested);
    Build other = Build.of(against == null ? jar() : Path.of(against), bench.scratch());
    if (againstOptions != null) {
      other = other.withOptions(Path.of(againstOptions));
    }
    requireRealDisk(directory);
    BuildReport report =
        new BuildComparison(bench, Build.of(jar(), bench.scratch()), other, load).measure();
    String markdown = heading(typed, date) + report.markdown();
    write(directory.resolve("builds.json"), report.json());
    write(directory.resolve("builds.md"), markdown);
    context().out().println();
    context().out().print(markdown);
    context().out().println("written to " + directory.resolve("builds.{json,md}"));
    return 0;
  }

  private int queues(
      Bench bench,
      Path otherRoot,
      Set<Condition> conditions,
      Path directory,
      String date,
      String typed)
      throws CommandException {
    Checkout other = Checkout.of(otherRoot, bench.scratch());
    Checkout own = Checkout.of(sources(), bench.scratch());
    requireRealDisk(directory);
    if (Tool.PYTHON.find() == null) {
      throw CommandException.failed(Tool.PYTHON.missing());
    }
    QueueReport report =
        new QueueComparison(bench, own, other, RealDisk.fsyncMillis(directory)).measure(conditions);
    String markdown = heading(typed, date) + report.markdown();
    write(directory.resolve("queues.json"), report.json());
    write(directory.resolve("queues.md"), markdown);
    context().out().println();
    context().out().print(markdown);
    context().out().println("written to " + directory.resolve("queues.{json,md}"));
    return report.problems().isEmpty() ? 0 : ExitStatus.FAILED;
  }

  private static Load onlyLoad(Set<Row> requested) throws CommandException {
    Map<Row, Load> loads = ApplicationRows.loads();
    Load load = requested.size() == 1 ? loads.get(requested.iterator().next()) : null;
    if (load == null) {
      throw CommandException.badUsage(
          "--only: two builds are compared under one of "
              + loads.keySet().stream().map(Row::id).collect(Collectors.joining(", ")));
    }
    return load;
  }

  private static String heading(String typed, String date) {
    return "`" + typed + "`, " + date + "\n\n" + Machine.here().described() + "\n\n";
  }

  static Set<Row> rows(String got) throws CommandException {
    return named(got, Row.class, Row::id);
  }

  private static <R extends Enum<R>> Set<R> named(String got, Class<R> type, Function<R, String> id)
      throws CommandException {
    Set<R> rows = EnumSet.noneOf(type);
    for (String name : got.split(",", -1)) {
      R named =
          Arrays.stream(type.getEnumConstants())
              .filter(row -> id.apply(row).equals(name))
              .findFirst()
              .orElse(null);
      if (named == null) {
        throw CommandException.badUsage(
            "--only: this release has no row '"
                + name
                + "'; its rows are "
                + Arrays.stream(type.getEnumConstants()).map(id).collect(Collectors.joining(", ")));
      }
      rows.add(named);
    }
    return rows;
  }

  /** The source tree whose {@code bench/target} contains our jar. */
  private static Path sources() {
    return jar().resolve("../../..").normalize();
  }

  private static Path jar() {
    return Path.of(System.getProperty("java.class.path")).toAbsolutePath();
  }

  /** Runs first, so that no time is spent on results that cannot be written. */
  private static void createDirectory(Path directory) throws CommandException {
    try {
      SavedFile.createDirectories(directory);
    } catch (IOException failed) {
      throw CommandException.badUsage(
          "--out: cannot create the directory " + directory + ": " + failed);
    }
  }

  static void write(Path file, String text) throws CommandException {
    try {
      SavedFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + file + ": " + failed);
    }
  }
}
