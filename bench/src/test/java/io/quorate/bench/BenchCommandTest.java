package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.results.Result;
import io.quorate.bench.results.Results;
import io.quorate.bench.results.Row;
import io.quorate.bench.results.Verdict;
import io.quorate.bench.rows.Experiment;
import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Plan;
import io.quorate.bench.tools.Samples;
import io.quorate.bench.tools.Tool;
import io.quorate.command.CommandException;
import io.quorate.command.CommandRunner;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BenchCommandTest {
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final StopSignal stop = new StopSignal();
  private final CommandContext context =
      new CommandContext(
          new PrintStream(out, true, StandardCharsets.UTF_8), false, stop, List.of("false"));

  @TempDir private Path directory = Path.of("");

  @ParameterizedTest
  @ValueSource(
      strings = {
        "--rounds 0",
        "--rounds many",
        "--only nothing",
        "--only get,,put-bare",
        "--overload --against server.jar",
        "--only get --overload",
        "--rounds 1 --against server.jar",
        "--latency --overload",
        "--latency --against server.jar",
        "--only get --latency",
        "--queues",
        "--queues --against old --overload",
        "--quick --queues --against old",
        "--only ycsb-a --queues --against old",
        "--features --overload",
        "--only ycsb-a --features",
        "--no-such-flag",
        "stray"
      })
  void errorNamesTheInvalidArgumentInOneLine(String flags) {
    String[] arguments = flags.split(" ");
    assertThat(run(arguments)).isEqualTo(ExitStatus.BAD_USAGE);
    String error = err.toString(StandardCharsets.UTF_8);
    assertThat(error.lines()).hasSize(1);
    assertThat(error).contains(arguments[0]);
  }

  @Test
  void errorForADroppedRowListsAllRowsInOneLine() {
    assertThat(run("--only", "get,put-1")).isEqualTo(ExitStatus.BAD_USAGE);
    String error = err.toString(StandardCharsets.UTF_8);
    assertThat(error).hasLineCount(1).contains("no row 'put-1'");
    for (Row row : Row.values()) {
      assertThat(error).contains(row.id());
    }
  }

  @Test
  void benchRefusesAnUnusableOutputDirectoryBeforeMeasuring() throws Exception {
    Path file = Files.createFile(directory.resolve("file"));
    assertThat(run("--out", file.resolve("below").toString())).isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(err.toString(StandardCharsets.UTF_8)).startsWith("--out: cannot create");
  }

  @ParameterizedTest
  @ValueSource(strings = {"get", "ycsb-a,lock"})
  void buildsAreComparedUnderOneJavaWorkload(String rows) {
    assertThat(run("--against", "server.jar", "--only", rows, "--out", directory.toString()))
        .isEqualTo(ExitStatus.BAD_USAGE);
    assertThat(err.toString(StandardCharsets.UTF_8)).hasLineCount(1).contains("ycsb-b", "transfer");
  }

  @Test
  void helpNamesTheTools() {
    assertThat(run("--help")).isZero();
    assertThat(out.toString(StandardCharsets.UTF_8)).contains("wrk", "valkey-server", "--latency");
  }

  @Test
  void failedExperimentFailsOnlyItsOwnRows() throws Exception {
    Results results = new Results(context.out());
    try (HttpClient client = new HttpClient()) {
      Bench bench = new Bench(Plan.quick(1), client, context, directory, directory);
      Experiment breaking = experiment(Row.COLD_START, false);
      Experiment other = experiment(Row.IDLE_MEMORY, true);
      Experiments.measure(List.of(breaking, other), bench, EnumSet.allOf(Row.class), results);
    }
    assertThat(results.all())
        .extracting(Result::verdict)
        .containsExactly(Verdict.AIM_MET, Verdict.FAILED);
    assertThat(results.anyFailed()).isTrue();
  }

  @Test
  void crashedExperimentFailsOnlyItsOwnRows() throws Exception {
    Results results = new Results(context.out());
    try (HttpClient client = new HttpClient()) {
      Bench bench = new Bench(Plan.quick(1), client, context, directory, directory);
      List<Experiment> experiments =
          List.of(throwing(Row.COLD_START), experiment(Row.IDLE_MEMORY, true));
      Experiments.measure(experiments, bench, EnumSet.allOf(Row.class), results);
    }
    assertThat(results.all())
        .extracting(Result::verdict)
        .containsExactly(Verdict.AIM_MET, Verdict.FAILED);
    assertThat(results.all().get(1).measured()).contains("a defect");
  }

  @Test
  void stoppedBenchSkipsTheRemainingRows() throws Exception {
    stop.request();
    Results results = new Results(context.out());
    try (HttpClient client = new HttpClient()) {
      Bench bench = new Bench(Plan.quick(1), client, context, directory, directory);
      Experiments.measure(
          List.of(experiment(Row.COLD_START, true)), bench, EnumSet.allOf(Row.class), results);
    }
    assertThat(results.all()).extracting(Result::verdict).containsExactly(Verdict.SKIPPED);
  }

  @Test
  void messageForAMissingToolExplainsHowToInstallIt() {
    assertThat(Tool.WRK.find(directory.toString())).isNull();
    assertThat(Tool.WRK.find(null)).isNull();
    assertThat(Tool.WRK.missing()).contains("wrk", "apt-get install", "brew install");
  }

  private static Experiment throwing(Row row) {
    return new Experiment() {
      @Override
      public Set<Row> rows() {
        return Set.of(row);
      }

      @Override
      public void measure(Bench bench, Set<Row> wanted, Results results) {
        throw new IllegalStateException("a defect");
      }
    };
  }

  private static Experiment experiment(Row row, boolean works) {
    return new Experiment() {
      @Override
      public Set<Row> rows() {
        return Set.of(row);
      }

      @Override
      public void measure(Bench bench, Set<Row> wanted, Results results) throws CommandException {
        if (!works) {
          throw CommandException.failed("it broke");
        }
        results.add(Result.measured(row, Samples.of(0), ""));
      }
    };
  }

  private int run(String... args) {
    return CommandRunner.run(
        "bench",
        new Terminal(
            InputStream.nullInputStream(),
            out,
            new PrintStream(err, true, StandardCharsets.UTF_8),
            Map.of()),
        args);
  }
}
