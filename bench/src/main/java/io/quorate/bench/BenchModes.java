package io.quorate.bench;

import io.quorate.bench.app.Application.Load;
import io.quorate.bench.builds.Build;
import io.quorate.bench.builds.BuildRows;
import io.quorate.bench.comparison.ComparisonReport;
import io.quorate.bench.comparison.ComparisonRunner;
import io.quorate.bench.comparison.RowSet;
import io.quorate.bench.features.FeatureRows;
import io.quorate.bench.features.Selection;
import io.quorate.bench.latency.Latency;
import io.quorate.bench.latency.LatencyPicture;
import io.quorate.bench.latency.LatencyReport;
import io.quorate.bench.latency.LatencyRun;
import io.quorate.bench.latency.Subject;
import io.quorate.bench.overload.Overload;
import io.quorate.bench.overload.OverloadPicture;
import io.quorate.bench.overload.OverloadReport;
import io.quorate.bench.overload.OverloadRun;
import io.quorate.bench.overload.Scenario;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.queues.Checkout;
import io.quorate.bench.queues.Condition;
import io.quorate.bench.queues.QueueRows;
import io.quorate.bench.results.Machine;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Versions;
import io.quorate.bench.rows.ApplicationRows;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.draw.Picture;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.SavedFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The modes of {@code bench}. Each one measures, writes its reports, and returns the exit status.
 *
 * @param directory where the reports go
 * @param typed the command line, for the reports
 */
record BenchModes(Bench bench, Path directory, String date, String typed) {

  int table(Set<Row> requested) throws CommandException {
    Map<String, String> tools = Versions.of(bench);
    String commit = Versions.commit(bench, sources());
    if (!Versions.isCleanCommit(commit)) {
      bench.printProgress("the commit is " + commit + ", so these results cannot be published");
    }
    double fsyncMillis = RealDisk.fsyncMillis(directory);
    Results results = new Results(bench.context().out());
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
    bench.context().out().println();
    bench.context().out().print(markdown);
    bench.context().out().println();
    bench.context().out().println("written to " + directory.resolve("bench.{json,md}"));
    boolean stopped = bench.context().stop().isRequested();
    return stopped || results.anyFailed() ? ExitStatus.FAILED : 0;
  }

  int overload(Set<Scenario> scenarios) throws CommandException {
    requireRealDisk();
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
      draw(OverloadPicture.of(run));
    }
    bench.context().out().println();
    bench.context().out().print(markdown);
    bench.context().out().println("written to " + directory.resolve("overload.{json,md,svg,png}"));
    return bench.context().stop().isRequested() || !run.problems().isEmpty()
        ? ExitStatus.FAILED
        : 0;
  }

  int latency(Set<Subject> subjects) throws CommandException {
    requireRealDisk();
    Map<String, String> peers = new TreeMap<>(Versions.of(bench));
    peers.keySet().retainAll(Set.of(Tool.VALKEY.command(), Tool.ETCD.command()));
    String commit = Versions.commit(bench, sources());
    LatencyReport report = Latency.measure(bench, subjects);
    LatencyRun run = new LatencyRun(typed, date, commit, Machine.here(), peers, report);
    if (report.hasTurns()) {
      draw(LatencyPicture.of(report));
    }
    publish("latency", Json.pretty(run), report.markdown());
    return report.failure() == null ? 0 : ExitStatus.FAILED;
  }

  private void draw(Picture picture) throws CommandException {
    try {
      picture.write(directory);
    } catch (IOException failed) {
      throw CommandException.failed("cannot write the chart to " + directory + ": " + failed);
    }
  }

  /** Writes both forms of a report, and prints the one for people. */
  private void publish(String name, String json, String tables) throws CommandException {
    String markdown = heading() + tables;
    write(directory.resolve(name + ".json"), json);
    write(directory.resolve(name + ".md"), markdown);
    bench.context().out().println();
    bench.context().out().print(markdown);
    bench.context().out().println("written to " + directory.resolve(name + ".{json,md}"));
  }

  private void requireRealDisk() throws CommandException {
    String unsuitable = RealDisk.unsuitableReason(directory);
    if (unsuitable != null) {
      throw CommandException.badUsage(unsuitable);
    }
  }

  int builds(Set<Row> requested, @Nullable String against, @Nullable String againstOptions)
      throws CommandException {
    Load load = onlyLoad(requested);
    Build other = Build.of(against == null ? jar() : Path.of(against), bench.scratch());
    if (againstOptions != null) {
      other = other.withOptions(Path.of(againstOptions));
    }
    requireRealDisk();
    return compare(new BuildRows(bench, Build.of(jar(), bench.scratch()), other, load));
  }

  int queues(Path otherRoot, Set<Condition> conditions) throws CommandException {
    Checkout other = Checkout.of(otherRoot, bench.scratch());
    Checkout own = Checkout.of(sources(), bench.scratch());
    requireRealDisk();
    if (Tool.PYTHON.find() == null) {
      throw CommandException.failed(Tool.PYTHON.missing());
    }
    return compare(new QueueRows(bench, own, other, conditions, RealDisk.fsyncMillis(directory)));
  }

  int features(Selection selection) throws CommandException {
    requireRealDisk();
    return compare(new FeatureRows(bench, sources(), selection));
  }

  private int compare(RowSet rows) throws CommandException {
    ComparisonReport report = ComparisonRunner.run(bench, rows);
    if (report.isEmpty()) {
      throw CommandException.badUsage(
          "--only: no row has this combination of names; leave one out");
    }
    publish(report.legend().name(), report.json(), report.markdown());
    return report.isComplete() ? 0 : ExitStatus.FAILED;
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

  private String heading() {
    return "`" + typed + "`, " + date + "\n\n" + Machine.here().described() + "\n\n";
  }

  /** The source tree whose {@code bench/target} contains our jar. */
  private static Path sources() {
    return jar().resolve("../../..").normalize();
  }

  private static Path jar() {
    return Path.of(System.getProperty("java.class.path")).toAbsolutePath();
  }

  static void write(Path file, String text) throws CommandException {
    try {
      SavedFile.write(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException failed) {
      throw CommandException.failed("cannot write " + file + ": " + failed);
    }
  }
}
