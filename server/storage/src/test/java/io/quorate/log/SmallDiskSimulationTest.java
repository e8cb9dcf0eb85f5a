package io.quorate.log;

import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import io.quorate.mutant.MutantSuite;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link SmallDiskSimulation}, with the properties of {@link LogSimulationTest}. */
final class SmallDiskSimulationTest {

  private static final long SEEDS = 40;

  @Test
  void promisesHoldInEverySeed() {
    LogSeeds.assertAllHold(
        SEEDS,
        (seed, tally) -> new SmallDiskSimulation(seed, tally).run(),
        List.of("freed the log of an earlier release", "stayed full"));
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtByTheExpectedPromises() throws IOException {
    suite().assertSelectedAreCaught();
  }

  @Test
  void allMutantsApplyToTheSources() throws IOException {
    suite().assertAllApply();
  }

  private static MutantSuite suite() throws IOException {
    return new MutantSuite("log", "small-disk-mutants.txt", new SmallDiskSeedRun(), mutants());
  }

  private static List<Mutant> mutants() {
    return List.of(
        Mutant.of(
            "small disk: a snapshot waits for its interval",
            Invariant.LOG_IS_FREED,
            "SpaceShortage.java",
            "return full || freeBytes < neededBytes + growthBytes;",
            "return false;"),
        Mutant.of(
            "small disk: a segment takes the space of the next snapshot",
            Invariant.LOG_IS_FREED,
            "SnapshotScheduler.java",
            "if (logPosition - position <= unreservedLogBytes) {",
            "if (!inProgress) {"),
        Mutant.of(
            "small disk: a start takes the space of the next snapshot",
            Invariant.LOG_IS_FREED,
            "SegmentWriter.java",
            "&& !mayCrowdOutSnapshot()",
            ""),
        Mutant.of(
            "small disk: a stalled transfer keeps the snapshot from beginning",
            Invariant.LOG_IS_FREED,
            "SnapshotTrigger.java",
            "dueForSpace && shortage.stallsTransfer()",
            "false"),
        Mutant.of(
            "small disk: segments keep their configured size",
            Invariant.LOG_IS_FREED,
            "LogSettings.java",
            "if (shareBytes >= segmentBytes) {",
            "if (shareBytes >= segmentBytes / 6) {"),
        Mutant.of(
            "small disk: a snapshot begins although it frees nothing",
            Invariant.NO_FUTILE_SNAPSHOTS,
            "SpaceShortage.java",
            "if (sealedBytes == 0) {",
            "if (sealedBytes < 0) {"),
        Mutant.of(
            "small disk: a snapshot begins although it does not fit",
            Invariant.NO_FUTILE_SNAPSHOTS,
            "SpaceShortage.java",
            "fileBytes > freeBytes ||",
            ""));
  }
}
