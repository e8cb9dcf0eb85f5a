package io.quorate.bench;

import io.quorate.bench.builds.BuildRows;
import io.quorate.bench.features.FeatureRows;
import io.quorate.bench.features.Selection;
import io.quorate.bench.latency.Latency;
import io.quorate.bench.latency.Subject;
import io.quorate.bench.overload.Scenario;
import io.quorate.bench.queues.Condition;
import io.quorate.bench.queues.QueueRows;
import io.quorate.bench.results.Row;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.command.CommandException;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.loadgen.LoadCommand;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.cluster.ScratchDirectory;
import io.quorate.loadgen.engine.flags.Flags;
import java.io.IOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks the options of {@code bench}, and starts one of its {@link BenchModes}. */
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
              + BuildRows.DEFAULT_ROUNDS
              + " for two builds; "
              + QueueRows.DEFAULT_ROUNDS
              + " with --queues; "
              + FeatureRows.DEFAULT_ROUNDS
              + " with --features; "
              + Latency.DEFAULT_ROUNDS
              + " with --latency; "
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
      names = "--overload",
      description =
          "instead of the table: what Quorate and etcd serve when they are offered up to ten times"
              + " their capacity of CPU time, the leader's uplink or the disks")
  private boolean overload;

  @Option(
      names = "--latency",
      description =
          "instead of the table: the latency of Quorate, Valkey, etcd and bare Netty at steady rates,"
              + " up to each one's limit; --only selects systems")
  private boolean latency;

  @Option(
      names = "--queues",
      description =
          "instead of the table: how long bursts, writes and locks take with the nodes and clients of"
              + " two builds, on distant or narrow links and slow disks; needs --against")
  private boolean queues;

  @Option(
      names = "--features",
      description =
          "instead of the table: how long every feature takes through HTTP, the commands and each"
              + " client, at two sizes, with text, binary values and TLS")
  private boolean features;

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
    if (latency) {
      return measureLatency(terminal);
    }
    if (features) {
      return timeFeatures(terminal);
    }
    if (queues) {
      return compareQueues(terminal);
    }
    boolean builds = against != null || againstOptions != null;
    int fullRounds = builds ? BuildRows.DEFAULT_ROUNDS : Plan.DEFAULT_ROUNDS;
    int roundCount = roundCount(quick ? Plan.QUICK_ROUNDS : fullRounds);
    if (overload && builds) {
      throw CommandException.badUsage("--overload takes no --against or --against-options");
    }
    Set<Row> requested = only == null || overload ? EnumSet.allOf(Row.class) : rows(only);
    Set<Scenario> scenarios =
        only != null && overload
            ? named(only, Scenario.class, Scenario::id)
            : EnumSet.allOf(Scenario.class);
    if (builds && roundCount < 2) {
      throw CommandException.badUsage("--rounds: comparing two builds takes at least 2");
    }
    return run(
        terminal,
        quick ? Plan.quick(roundCount) : Plan.full(roundCount),
        modes -> {
          if (builds) {
            return modes.builds(
                only == null ? Set.of(Row.YCSB_A) : requested, against, againstOptions);
          }
          if (overload) {
            return modes.overload(scenarios);
          }
          return modes.table(requested);
        });
  }

  private int measureLatency(Terminal terminal) throws CommandException {
    if (features || queues || overload || against != null || againstOptions != null) {
      throw CommandException.badUsage(
          "--latency takes no --features, --queues, --overload, --against or"
              + " --against-options");
    }
    Set<Subject> subjects =
        only == null ? EnumSet.allOf(Subject.class) : named(only, Subject.class, Subject::id);
    int roundCount = roundCount(Latency.DEFAULT_ROUNDS);
    return run(
        terminal,
        quick ? Plan.quick(roundCount) : Plan.full(roundCount),
        modes -> modes.latency(subjects));
  }

  private int timeFeatures(Terminal terminal) throws CommandException {
    if (queues || overload || quick || against != null || againstOptions != null) {
      throw CommandException.badUsage(
          "--features takes no --queues, --overload, --quick, --against or --against-options");
    }
    Selection selection = Selection.parse(only);
    return run(
        terminal,
        Plan.full(roundCount(FeatureRows.DEFAULT_ROUNDS)),
        modes -> modes.features(selection));
  }

  private int compareQueues(Terminal terminal) throws CommandException {
    if (overload || quick || againstOptions != null) {
      throw CommandException.badUsage("--queues takes no --overload, --quick or --against-options");
    }
    if (against == null) {
      throw CommandException.badUsage("--queues needs --against, with the other build's checkout");
    }
    Path other = Path.of(against);
    Set<Condition> conditions =
        only == null ? EnumSet.allOf(Condition.class) : named(only, Condition.class, Condition::id);
    return run(
        terminal,
        Plan.full(roundCount(QueueRows.DEFAULT_ROUNDS)),
        modes -> modes.queues(other, conditions));
  }

  private int roundCount(int byDefault) throws CommandException {
    return rounds == null ? byDefault : Flags.integer("--rounds", rounds, 1, MAX_ROUNDS);
  }

  /** Runs the chosen mode, and returns the exit status. */
  private interface Mode {
    int run(BenchModes modes) throws CommandException;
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
      return mode.run(new BenchModes(bench, directory, date, typed));
    }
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

  /** Runs first, so that no time is spent on results that cannot be written. */
  private static void createDirectory(Path directory) throws CommandException {
    try {
      SavedFile.createDirectories(directory);
    } catch (IOException failed) {
      throw CommandException.badUsage(
          "--out: cannot create the directory " + directory + ": " + failed);
    }
  }
}
