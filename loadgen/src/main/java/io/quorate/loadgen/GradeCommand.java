package io.quorate.loadgen;

import io.quorate.charts.Audit;
import io.quorate.charts.report.Report;
import io.quorate.charts.report.VerdictTable;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.FileProblem;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.engine.sweep.SweepRun;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import io.quorate.loadgen.grader.compose.Folders;
import io.quorate.loadgen.grader.grade.DockerVariables;
import io.quorate.loadgen.grader.grade.Submission;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Grades stores one after another, and writes the class table. */
@Command(
    description = {
      "Builds, starts and checks the store in each folder, and writes a table of the verdicts.",
      "Each store runs as a Docker Compose project of its own, which is removed afterwards. Nothing is written into its folder. A second run skips the stores that are done and unchanged.",
      "Exit status: 0 if all stores pass, 1 if one fails or gets no verdicts, 5 if evidence is lacking, 2 for bad input.",
      ""
    })
final class GradeCommand extends LoadCommand {
  private static final String RESULTS = "quorate-grades";
  private static final Duration CLEAN_UP = Duration.ofMinutes(4);

  @Parameters(paramLabel = "DIR", description = "a student's folder (default: the current one)")
  private List<Path> given = List.of(Path.of("."));

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description =
          "where the results go (default quorate-grades; from inside a student's folder, ~/quorate-grades)")
  private @Nullable Path out;

  @Option(
      names = "--advisory",
      paramLabel = "NAME",
      split = ",",
      description =
          "questions or single findings to report without counting them in the result, such as agreement or older_overwrites_newer")
  private List<String> advisory = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "TIME",
      description = "time limit for each store, including its build (default 15m)")
  private String limit = "15m";

  @Option(
      names = "--seed",
      paramLabel = "N",
      description =
          "seed for the plan of writes, deletes and stops (default: a new one for each store, which its report names)")
  private @Nullable String seed;

  @Option(
      names = "--trust",
      description =
          "allow more than a container usually has, such as privileged, the host's network, or a mount outside the folder")
  private boolean trust;

  @Override
  protected int call(Terminal terminal) throws CommandException, IOException {
    Advisory excused = Advisory.parse(advisory);
    Duration each = Durations.parse("--limit", limit, Duration.ofDays(1));
    Long chosen = seed == null ? null : Flags.seed("--seed", seed);
    Set<Path> folders = new LinkedHashSet<>();
    for (Path folder : given) {
      if (!Files.isDirectory(folder)) {
        throw CommandException.badUsage(folder + ": not a folder; name the students' folders");
      }
      folders.add(Folders.real(folder));
    }
    Path results = Folders.real(out == null ? Path.of(RESULTS) : out);
    // In a second run, a pattern such as */ also matches the results.
    if (folders.size() > 1 && Files.exists(results.resolve(VerdictTable.PAGE))) {
      folders.remove(results);
    }
    if (out == null && folders.stream().anyMatch(results::startsWith)) {
      results =
          Folders.real(
              Path.of(
                  terminal.variables().getOrDefault("HOME", System.getProperty("user.home")),
                  RESULTS));
    }
    List<Submission> stores = Roster.submissions(List.copyOf(folders), results);
    var grader =
        new Grader(compose(terminal), trust, each, excused, chosen, context(), terminal.program());
    context().stop().allowCleanUp(CLEAN_UP);
    try {
      return gradeExclusively(stores, grader, results);
    } catch (IOException failed) {
      throw CommandException.failed(
          "cannot write "
              + results
              + ": "
              + FileProblem.describe(failed)
              + "; name another directory with --out");
    }
  }

  private int gradeExclusively(List<Submission> stores, Grader grader, Path results)
      throws CommandException, IOException {
    SavedFile.createDirectories(results);
    try (var lock =
        FileChannel.open(
            results.resolve(".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
      if (lock.tryLock() == null) {
        throw CommandException.badUsage(
            results + ": another run uses it; wait, or choose another --out");
      }
      Roster.dropSuperseded(stores, results);
      return grade(stores, grader, results);
    }
  }

  private static ComposeProgram compose(Terminal terminal) throws CommandException {
    Map<String, String> variables = DockerVariables.forRunning(terminal.variables());
    ComposeProgram compose = ComposeProgram.installed(variables);
    if (compose == null) {
      throw CommandException.badUsage("found no Docker Compose; install it, or use sweep --target");
    }
    if (!new ComposeProgram(List.of("docker", "version"), variables).run().succeeded()) {
      throw CommandException.badUsage(
          "Docker does not respond; start it, or run docker version to see why");
    }
    return compose;
  }

  private int grade(List<Submission> stores, Grader grader, Path results)
      throws CommandException, IOException {
    PrintStream stdout = context().out();
    Map<Path, VerdictTable.Row> table = ResultFolders.graded(results);
    List<VerdictTable.Row> rows = new ArrayList<>();
    for (Submission store : stores) {
      stdout.println("[" + (rows.size() + 1) + "/" + stores.size() + "] " + store.name());
      grader.grade(store);
      VerdictTable.Row row = ResultFolders.row(store.name(), store.results());
      stdout.println("  " + row.summary());
      rows.add(row);
      table.put(store.results(), row);
      new VerdictTable(List.copyOf(table.values())).write(results);
      if (context().stop().isRequested()) {
        throw CommandException.failed(StopSignal.STOPPED + "; repeat the command to continue");
      }
    }
    stdout.println("table: " + results.resolve(VerdictTable.PAGE));
    if (stores.size() == 1) {
      stdout.println("report: " + stores.get(0).results().resolve(Report.PAGE));
    }
    return SweepRun.exitStatus(
        rows.stream()
            .map(row -> row.audit() == null ? Audit.Outcome.FAIL : row.audit().outcome())
            .max(Comparator.naturalOrder())
            .orElseThrow());
  }
}
