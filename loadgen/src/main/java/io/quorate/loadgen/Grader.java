package io.quorate.loadgen;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.charts.file.SweepFile;
import io.quorate.charts.json.Json;
import io.quorate.charts.report.FailureReport;
import io.quorate.charts.report.Report;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.FileProblem;
import io.quorate.command.SavedFile;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.report.SweepDirectory;
import io.quorate.loadgen.grader.compose.ComposeProgram;
import io.quorate.loadgen.grader.compose.ComposeProject;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.TargetException;
import io.quorate.loadgen.grader.external.TargetFile;
import io.quorate.loadgen.grader.grade.Deployment;
import io.quorate.loadgen.grader.grade.ReportPaths;
import io.quorate.loadgen.grader.grade.StoreLog;
import io.quorate.loadgen.grader.grade.Submission;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/**
 * Takes one store from its folder to its report.
 *
 * @param limit for one store, with its build
 * @param seed of the history; null for a new one for each store
 * @param program the name by which the user has called Quorate
 */
record Grader(
    ComposeProgram compose,
    boolean trusted,
    Duration limit,
    Advisory advisory,
    @Nullable Long seed,
    CommandContext context,
    String program) {

  /** A reason may quote the store, and the class table reads only a small file. */
  private static final int MAX_REASON_CHARS = 8 << 10;

  /** Leaves a report, whatever the store does. */
  void grade(Submission store) throws CommandException, IOException {
    String fingerprint = store.fingerprint();
    if (store.isDone(fingerprint) && hasSeed(store)) {
      print("skipped: unchanged since it was graded");
      relabel(store);
      return;
    }
    store.clearResults();
    List<String> setup = new ArrayList<>();
    StopSignal stop = context.stop().orAfter(limit);
    try {
      examine(store, stop, setup);
      if (stop.isRequested()) {
        keepFinishedVerdicts(store);
      }
      if (relabel(store).complete()) {
        store.markDone(fingerprint);
      }
    } catch (CommandException | TargetException | IOException | RuntimeException failed) {
      // Even a bug that one store provokes must not cost the rest of the class their verdicts.
      var paths = new ReportPaths(store, compose.environment());
      String reason =
          paths.shorten(
              failed instanceof IOException ofFile
                  ? FileProblem.describe(ofFile)
                  : Objects.requireNonNullElse(failed.getMessage(), failed.toString()));
      reason = reason.substring(0, Math.min(reason.length(), MAX_REASON_CHARS));
      if (context.stop().isRequested()) {
        reason = StopSignal.STOPPED;
      } else if (stop.isRequested()) {
        reason = overLimit();
      }
      StoreLog log = StoreLog.read(store.results().resolve(Deployment.LOG));
      FailureReport.write(
          store.results(),
          store.name(),
          reason,
          new FailureReport.Context(
              setup.stream().map(paths::shorten).toList(),
              log.errors().stream().map(paths::shorten).toList(),
              paths.shorten(log.end())));
    }
  }

  private boolean hasSeed(Submission store) throws CommandException {
    return seed == null || seed == CompareCommand.read(store.results()).settings().seed();
  }

  private String overLimit() {
    return "not done within "
        + Durations.format(limit)
        + "; look for a hang in the log, or raise --limit";
  }

  /** Notes in the results that the limit has cut them short. Fails if they hold no evidence. */
  private void keepFinishedVerdicts(Submission store) throws CommandException, IOException {
    Path file = store.results().resolve(SweepFile.NAME);
    Sweep sweep = CompareCommand.read(file);
    if (sweep.complete()) {
      return;
    }
    Audit audit = Objects.requireNonNull(sweep.audit());
    if (audit.loneWrites().isEmpty() && audit.outcome() != Audit.Outcome.FAIL) {
      throw CommandException.failed(overLimit());
    }
    ObjectNode json = Json.MAPPER.readValue(file.toFile(), ObjectNode.class);
    json.withObjectProperty("audit")
        .withArrayProperty("notes")
        .add("The grading was " + overLimit() + ". The finished verdicts are kept.");
    SavedFile.write(file, json.toString());
    print(overLimit());
  }

  /** Adds to the setup what a report without verdicts can say about the guesses. */
  private void examine(Submission store, StopSignal stop, List<String> setup)
      throws CommandException, TargetException, IOException {
    Path own = store.ownTarget();
    try (HttpClient client = new HttpClient()) {
      if (own != null && runsWithoutCompose(store, own)) {
        if (!trusted) {
          throw CommandException.badUsage(
              "without a Compose file, quorate.target runs outside containers; read it, and allow it with --trust");
        }
        sweep(new TargetFile(own), store, client, stop, () -> {});
        return;
      }
      try (Deployment deployment = new Deployment(store, compose, trusted, this::print)) {
        print("building");
        deployment.build(stop);
        print("starting");
        try {
          sweep(deployment.start(client, stop), store, client, stop, deployment::saveLogs);
        } finally {
          setup.addAll(deployment.comments());
        }
      }
    }
  }

  /** A Compose file with an unusual name does not replace a complete target file that may run. */
  private boolean runsWithoutCompose(Submission store, Path own)
      throws CommandException, IOException {
    if (ComposeProject.mainFile(store.composeDirectory()).isPresent()) {
      return false;
    }
    return store.composeSource().isEmpty() || (trusted && new Corrections(own).isComplete());
  }

  private void sweep(
      TargetFile file, Submission store, HttpClient client, StopSignal stop, Runnable beforeStep)
      throws CommandException, TargetException, IOException {
    Path results = store.results();
    List<String> words = new ArrayList<>(List.of("--lab", "--verdicts-only"));
    if (seed != null) {
      words.add("--seed=" + seed);
    }
    var flags = CommandLine.populateCommand(new SweepFlags(), words.toArray(String[]::new));
    try (var log = new PrintStream(results.resolve("sweep.log").toFile(), StandardCharsets.UTF_8);
        var output = SweepOutput.of(new CommandContext(log, false, stop, List.of()), true);
        var directory = new SweepDirectory(results)) {
      output.onStep(
          (step, secondsLeft) -> {
            print(step + ", about " + Math.round(secondsLeft) + " s left");
            beforeStep.run();
          });
      SweepCommand.sweepOtherStore(
          file, flags.settings(file), directory, client, output, commandLine(store));
      if (stop.isRequested() && !context.stop().isRequested()) {
        log.println("--limit has expired, and has stopped the sweep as Ctrl-C would");
      }
    }
    if (context.stop().isRequested()) {
      throw CommandException.failed(StopSignal.STOPPED);
    }
  }

  /** For the report, which the student gets. The real command names the classmates' folders. */
  private List<String> commandLine(Submission store) {
    String folder = String.valueOf(store.folder().getFileName());
    return trusted
        ? List.of(program, "grade", "--trust", folder)
        : List.of(program, "grade", folder);
  }

  /** Enters the student's name and what counts. Neither needs the experiments to be repeated. */
  private Sweep relabel(Submission store) throws CommandException, IOException {
    Path file = store.results().resolve(SweepFile.NAME);
    ObjectNode json = Json.MAPPER.readValue(file.toFile(), ObjectNode.class);
    json.withObjectProperty("audit")
        .put("store", store.name())
        .<ObjectNode>set("advisory", Json.MAPPER.valueToTree(advisory.questions()))
        .set("advisory_findings", Json.MAPPER.valueToTree(advisory.findings()));
    SavedFile.write(file, json.toString());
    Sweep sweep = CompareCommand.read(file);
    Report.write(sweep, store.results());
    return sweep;
  }

  private void print(String step) {
    context.out().println("  " + step);
  }
}
