package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.loadgen.LabStore.Switch;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Sweeps a store with each mistake. The sweeps mostly wait, so they run at the same time. */
@Tag("slow")
final class TargetVerdictsTest {
  private static final String PASSED = "0 follows_quorum quorum_reached converged";
  private static final Map<Switch, String> EXPECTED =
      Map.of(
          Switch.CORRECT,
          PASSED,
          Switch.SMALL_POOL,
          PASSED,
          Switch.ERRORS_IN_BODY,
          PASSED,
          Switch.WAITS_FOR_ALL,
          "1 waits_for_all quorum_reached converged",
          Switch.WAITS_FOR_NONE,
          "1 waits_for_none too_few_followers converged",
          Switch.SEQUENTIAL,
          "1 sequential quorum_reached converged",
          Switch.COUNTS_LEADER,
          "1 counts_leader too_few_followers converged",
          Switch.NO_VERSIONS,
          "1 follows_quorum quorum_reached older_overwrites_newer",
          Switch.CANCELS_AFTER_QUORUM,
          "1 follows_quorum quorum_reached writes_missing");

  static IntStream runs() {
    return IntStream.rangeClosed(1, Integer.getInteger("quorate.targetRuns", 1));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void eachMistakeIsNamedAndNoCorrectStoreIsAccused(int run, @TempDir Path directory)
      throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    Map<Switch, Future<TargetSweep>> sweeps = new EnumMap<>(Switch.class);
    for (Switch behavior : Switch.values()) {
      sweeps.put(
          behavior,
          threads.submit(
              () -> {
                try (LabStore store = new LabStore(behavior, 100)) {
                  return TargetSweep.run(directory, store.targetFile());
                }
              }));
    }
    threads.shutdown();
    assertThat(threads.awaitTermination(5, TimeUnit.MINUTES)).isTrue();
    for (var each : sweeps.entrySet()) {
      TargetSweep sweep = each.getValue().get();
      assertThat(sweep.findings())
          .as("run %s, %s:%n%s", run, each.getKey(), sweep.printed())
          .isEqualTo(EXPECTED.get(each.getKey()));
      assertThat(sweep.sweep().mismatches()).hasSize(LabStore.FOLLOWERS);
    }
  }
}
