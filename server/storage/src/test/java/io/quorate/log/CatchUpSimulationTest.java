package io.quorate.log;

import io.quorate.log.LogInvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import io.quorate.mutant.MutantSuite;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the {@link CatchUpSimulation}, with the properties of {@link LogSimulationTest}. */
final class CatchUpSimulationTest {

  private static final long SEEDS = 150;

  @Test
  void promisesHoldInEverySeed() {
    LogSeeds.assertAllHold(
        SEEDS,
        (seed, tally) -> new CatchUpSimulation(seed, tally).run(),
        List.of("compacted", "died while compacting", "snapshots of an incomplete state"));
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
    return new MutantSuite("log", "catch-up-mutants.txt", new CatchUpSeedRun(), mutants());
  }

  private static List<Mutant> mutants() {
    return List.of(
        Mutant.of(
            "catch-up: no snapshot begins between two attempts",
            Invariant.DISK_USE_IS_BOUNDED,
            "SnapshotTrigger.java",
            "state.incoming().setBeginListener(trigger::beforeTransfer);",
            ""),
        Mutant.of(
            "catch-up: an attempt continues beyond the log's limit",
            Invariant.DISK_USE_IS_BOUNDED,
            "SnapshotTrigger.java",
            "state.incoming().startOver();",
            ""),
        Mutant.of(
            "catch-up: the log never waits for a slow snapshot",
            Invariant.DISK_USE_IS_BOUNDED,
            "SnapshotTask.java",
            "log.segments().pauseAfter(limitPosition);",
            ""),
        Mutant.of(
            "catch-up: the log still waits after the snapshot",
            Invariant.CATCHES_UP,
            "SegmentWriter.java",
            "void endPause() { pausePosition = Long.MAX_VALUE;",
            "void endPause() {"),
        Mutant.of(
            "catch-up: a start leaves unfinished snapshots",
            Invariant.DISK_USE_IS_BOUNDED,
            "Recovery.java",
            "if (file.endsWith(Storage.UNFINISHED)) {",
            "if (file.isEmpty()) {"),
        Mutant.of(
            "catch-up: a full disk is not compacted",
            Invariant.CATCHES_UP,
            "LogCompaction.java",
            "candidates.isEmpty() || !deleteUnused(found)",
            "candidates.size() >= 0"),
        Mutant.of(
            "catch-up: compaction removes the entry that a write was skipped for",
            Invariant.ACKNOWLEDGED_IS_KEPT,
            "InstallAttempts.java",
            "&& entry.version() < attempts.get(number).lowestSkipped",
            ""),
        Mutant.of(
            "catch-up: compaction removes a completed transfer",
            Invariant.ACKNOWLEDGED_IS_KEPT,
            "InstallAttempts.java",
            "latest().completed = true;",
            ""),
        Mutant.of(
            "catch-up: compaction removes what a forced promotion began with",
            Invariant.ACKNOWLEDGED_IS_KEPT,
            "InstallAttempts.java",
            "lastBeforeEntering = attempts.size() - 1;",
            ""),
        Mutant.of(
            "catch-up: a compacted segment is renamed without an fsync",
            Invariant.STARTS,
            "SparseSegmentWriter.java",
            "file.fsync();",
            ""));
  }
}
