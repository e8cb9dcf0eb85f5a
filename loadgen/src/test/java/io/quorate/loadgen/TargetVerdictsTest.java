package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.LabStore.Switch;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.external.ExternalTarget;
import io.quorate.loadgen.external.TargetFile;
import io.quorate.loadgen.load.Mix;
import io.quorate.loadgen.load.Pass;
import io.quorate.loadgen.load.PassRecording;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.load.Traffic;
import io.quorate.loadgen.sweep.SweepOutput;
import io.quorate.loadgen.sweep.SweepPlan;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Sweeps a store with each mistake. The sweeps mostly wait, so they run at the same time.
 *
 * <p>Beside other tests, "not enough evidence" is a right verdict on timing. With {@code
 * -Dquorate.targetRuns}, which is for an idle machine, it is not.
 */
@Tag("slow")
final class TargetVerdictsTest {
  private static final boolean IDLE_MACHINE = Integer.getInteger("quorate.targetRuns") != null;
  private static final String PASSED = "pass follows_quorum quorum_reached converged";
  private static final Map<Switch, String> EXPECTED =
      Map.of(
          Switch.CORRECT,
          PASSED,
          Switch.SMALL_POOL,
          PASSED,
          Switch.ERRORS_IN_BODY,
          PASSED,
          Switch.WAITS_FOR_ALL,
          "fail waits_for_all quorum_reached converged",
          Switch.WAITS_FOR_NONE,
          "fail waits_for_none too_few_followers converged",
          Switch.SEQUENTIAL,
          "fail sequential quorum_reached converged",
          Switch.COUNTS_LEADER,
          "fail counts_leader too_few_followers converged",
          Switch.NO_VERSIONS,
          "fail follows_quorum quorum_reached older_overwrites_newer",
          Switch.CANCELS_AFTER_QUORUM,
          "fail follows_quorum quorum_reached writes_missing");

  static IntStream runs() {
    return IntStream.rangeClosed(1, Integer.getInteger("quorate.targetRuns", 1));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void eachMistakeIsNamedAndNoCorrectStoreIsAccused(int run, @TempDir Path directory)
      throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    Map<Switch, Future<Audit>> sweeps = new EnumMap<>(Switch.class);
    for (Switch behavior : Switch.values()) {
      sweeps.put(
          behavior,
          threads.submit(
              () -> {
                try (LabStore store = new LabStore(behavior, 150)) {
                  return behavior == Switch.CORRECT
                      ? sweep(store, directory)
                      : audit(
                          Files.writeString(
                              directory.resolve(behavior.name()), store.targetFile()));
                }
              }));
    }
    threads.shutdown();
    assertThat(threads.awaitTermination(5, TimeUnit.MINUTES)).isTrue();
    for (var each : sweeps.entrySet()) {
      Audit audit = each.getValue().get();
      if (IDLE_MACHINE || !(isOpen(audit.latency()) || isOpen(audit.quorum()))) {
        assertThat(EnumNames.of(audit.outcome()) + " " + TargetSweep.findings(audit))
            .as("run %s, %s: %s", run, each.getKey(), audit)
            .isEqualTo(EXPECTED.get(each.getKey()));
      } else {
        assertThat(audit.agreement().outcome())
            .as("%s", audit)
            .isNotEqualTo(Audit.Outcome.INCONCLUSIVE);
        assertThat(audit.byQuestion().values())
            .as("%s", each.getKey())
            .filteredOn(verdict -> !isOpen(verdict))
            .extracting(Audit.Verdict::finding)
            .isSubsetOf(Objects.requireNonNull(EXPECTED.get(each.getKey())).split(" ", -1));
      }
    }
  }

  private static boolean isOpen(Audit.Verdict verdict) {
    return verdict.outcome() == Audit.Outcome.INCONCLUSIVE;
  }

  private static Audit sweep(LabStore store, Path directory) throws Exception {
    TargetSweep sweep = TargetSweep.run(directory, store.targetFile());
    Audit audit = Objects.requireNonNull(sweep.sweep().audit());
    assertThat(sweep.status())
        .as(sweep.printed())
        .isEqualTo(
            audit.outcome() == Audit.Outcome.PASS ? ExitStatus.OK : ExitStatus.UNKNOWN_OUTCOME);
    assertThat(sweep.sweep().mismatches()).hasSize(LabStore.FOLLOWERS);
    return audit;
  }

  /** A sweep without its report, since drawing one would slow down the other stores. */
  private static Audit audit(Path path) throws Exception {
    TargetFile file = new TargetFile(path);
    SweepPlan plan =
        ExternalTarget.plan(
            file,
            CommandLine.populateCommand(new SweepFlags(), "--lab").settings(file),
            Set.of(1, 2, 3, 4, 5));
    var silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    try (HttpClient client = new HttpClient();
        SweepOutput output =
            SweepOutput.of(new CommandContext(silent, false, new StopSignal(), List.of()), true);
        ExternalTarget target =
            new ExternalTarget(file, client, plan, path.resolveSibling("log"), output);
        Traffic traffic = target.connect(10, Mix.WRITES)) {
      for (Pass pass : Pass.of(Sweep.Load.LOADED, plan.quorums(), 1, false, false)) {
        assertThat(target.prepare(pass)).isNull();
        traffic.closedLoop(Quota.ofWrites(20), new PassRecording()).join();
        target.endBlock(pass);
      }
      return Objects.requireNonNull(target.findings(true).audit());
    }
  }
}
