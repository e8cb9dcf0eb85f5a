package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.quorate.core.story.MixUpOracle.Invariant;
import io.quorate.mutant.Mutant;
import io.quorate.mutant.MutantSuite;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks that operators' mistakes lose nothing. {@code -Dquorate.mixUpSeeds=5000} runs more seeds.
 */
final class MixUpSimulationTest {

  private static final long SEEDS = 60;

  private static final List<Mutant> MUTANTS =
      List.of(
          Mutant.of(
              "nodes with different IDs talk to each other",
              Invariant.KEPT_APART,
              "ClusterConflict.java",
              "if (its.isBinding() && theirs.isBinding()) {",
              "if (its.isBinding() && theirs.isBinding() && its.id() == 0) {"),
          Mutant.of(
              "a node from before the restore is accepted if it has no ID",
              Invariant.KEPT_APART,
              "ClusterConflict.java",
              "&& node.enteredEpoch() >= restored.firstEpoch();",
              ";"),
          Mutant.of(
              "a node handles the requests of another cluster",
              Invariant.KEPT_APART,
              "ClusterIdGuard.java",
              "return conflict != null || sender.to().isEmpty() ? conflict : "
                  + "addressConflict(sender.to());",
              "return sender.to().isEmpty() ? null : addressConflict(sender.to());"),
          Mutant.of(
              "directories from different backups elect together",
              Invariant.RESTORED_EXACTLY,
              "ClusterConflict.java",
              "Objects.equals(its.backup(), theirs.backup())",
              "(its.backup() == null) == (theirs.backup() == null)"),
          Mutant.of(
              "a restored node is not recognized",
              Invariant.NEW_REVISIONS,
              "ClusterIdGuard.java",
              "stored.derive(ClusterIdentity.restoredFrom(contents));",
              ""),
          Mutant.of(
              "a restored cluster continues with the next epoch",
              Invariant.NEW_REVISIONS,
              "ClusterIdGuard.java",
              "Math.max(state.votedFor().epoch() + 1, wallMillis)",
              "state.votedFor().epoch() + 1"),
          Mutant.of(
              "a restored node keeps its data in an established cluster",
              Invariant.REPAIRED,
              "ClusterIdGuard.java",
              "      discardRestored();\n",
              ""),
          Mutant.of(
              "a restored node drops its data for a leader that does not serve",
              Invariant.NEW_REVISIONS,
              "ClusterIdGuard.java",
              "&& sender.serving()",
              ""),
          Mutant.of(
              "an empty first node is elected by its own list",
              Invariant.REPAIRED,
              "ClusterIdGuard.java",
              "boolean same =",
              "boolean same = !urls.isEmpty() ||"),
          Mutant.of(
              "a new node list takes effect although one of its nodes is missing",
              Invariant.REPAIRED,
              "ElectionSettings.java",
              "cause == ElectionCause.ADDRESS_CHANGE ? 0 :",
              ""),
          Mutant.of(
              "a disk is used at the address of another node",
              Invariant.KEPT_APART,
              "ClusterIdGuard.java",
              "hasOwnDisk() ?",
              "hasOwnDisk() && url.isEmpty() ?"),
          Mutant.of(
              "a copy of a disk counts as another follower",
              Invariant.COUNTED_ONCE,
              "ProcessIdentity.java",
              "return incarnation == other.incarnation;",
              "return equals(other);"),
          Mutant.of(
              "a configured list replaces the stored one",
              Invariant.REPAIRED,
              "StartupMembership.java",
              "stored.hasOthers(configured.others())",
              "true"),
          Mutant.of(
              "an ID is binding before any follower has stored it",
              Invariant.ONE_ID,
              "ClusterIdGuard.java",
              "holders >= bindingQuorum(",
              "holders >= 0 * bindingQuorum("),
          Mutant.of(
              "a new leader ignores the IDs of its voters",
              Invariant.REPAIRED,
              "ClusterIdGuard.java",
              "      stored.observe(peer, theirs.identity());\n",
              ""));

  @Test
  void promisesHoldInEverySeed() {
    LongStream.rangeClosed(1, Long.getLong("quorate.mixUpSeeds", SEEDS))
        .parallel()
        .forEach(
            seed ->
                assertThatCode(() -> new MixUpSimulation(seed).run())
                    .as("seed %d", seed)
                    .doesNotThrowAnyException());
  }

  @Test
  @Tag("slow")
  void mutantsAreCaughtByTheExpectedInvariants() throws IOException {
    var suite = new MutantSuite("core", "mix-up-mutants.txt", new MixUpSeedRun(), MUTANTS);
    suite.assertAllApply();
    suite.assertSelectedAreCaught();
  }
}
