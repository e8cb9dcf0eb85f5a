package io.quorate.log;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.mutant.Mutant;
import io.quorate.mutant.MutantSuite;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the promises of the log with many seeds, and that these checks catch planted faults.
 *
 * <p>{@code -Dquorate.logSeeds=100000} sets the number of seeds, {@code -Dquorate.logSeed=12345}
 * runs only this one. {@link MutantSuite} explains how to select mutants.
 */
final class LogSimulationTest {

  private static final long SEEDS = 300;

  @Test
  void promisesHoldInEverySeed() {
    LogSeeds.assertAllHold(
        SEEDS,
        (seed, tally) -> new LogSimulation(seed, tally).run(),
        List.of(
            "torn end cut",
            "refused",
            "damaged last write detected",
            "rot survived",
            "snapshots done",
            "snapshots aborted",
            "refused for lack of space",
            "found the log busy",
            "repaired once space was free",
            "machine died at an operation",
            "wrote with direct I/O",
            "killed",
            "closed"));
  }

  /** A machine crashes while its disk is too full for an fsync: with always, and with interval. */
  @ParameterizedTest
  @ValueSource(longs = {1804, 2983})
  void promisesHoldOnAFullCopyOnWriteDisk(long seed) {
    assertThat(new LogSeedRun().apply(seed)).isNull();
  }

  @Test
  void writesResumeAfterAFullDiskRefusedTheFsyncForASeal() {
    assertThat(new LogSeedRun().apply(1689L)).isNull();
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtByTheExpectedPromises() throws IOException {
    mutants().assertSelectedAreCaught();
  }

  @Test
  void allMutantsApplyToTheSources() throws IOException {
    mutants().assertAllApply();
  }

  private static MutantSuite mutants() throws IOException {
    List<Mutant> all = new ArrayList<>(LogMutants.all());
    all.addAll(AssertionMutants.all());
    return new MutantSuite("log", new LogSeedRun(), all);
  }
}
