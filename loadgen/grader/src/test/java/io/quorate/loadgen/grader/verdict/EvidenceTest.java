package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.Topology;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class EvidenceTest {
  private final Evidence evidence = new Evidence(Topology.uniform(1, 0, 100), Set.of(1), true);

  @ParameterizedTest
  @CsvSource({"QUORUM,unverified_guess", "ROLES,unverified_guess", "DELAY,too_few_followers"})
  void failureStaysOpenOnlyIfItRestsOnTheGuess(Guess guess, String finding) {
    evidence.probes().add(new Probe(1, "k", 1, 1, 0, List.of("follower1"), ""));
    assertThat(evidence.verdicts(null, Set.of(guess)))
        .extractingByKey(Audit.Question.QUORUM)
        .extracting(Audit.Verdict::finding)
        .isEqualTo(finding);
  }

  @Test
  void bothVerdictsThatCompareTimesWithTheDelayRestOnItsGuess() {
    assertThat(Audit.Question.values())
        .filteredOn(Guess.DELAY::affects)
        .containsExactlyInAnyOrder(Audit.Question.LATENCY, Audit.Question.CONCURRENCY);
  }

  @Test
  void stopKeepsFailuresAndFinishedVerdictsAndLeavesTheRestIncomplete() {
    evidence.probes().add(new Probe(1, "k", 1, 1, 0, List.of("follower1"), ""));
    Set<Audit.Question> all = Set.of(Audit.Question.values());
    assertThat(evidence.verdictsAfterStop(Set.of(), all, Set.of()))
        .extractingByKeys(Audit.Question.QUORUM, Audit.Question.STABILITY, Audit.Question.OUTAGE)
        .map(Audit.Verdict::finding)
        .containsExactly("too_few_followers", "incomplete", "incomplete");
    assertThat(evidence.verdictsAfterStop(Set.of(Audit.Question.STABILITY), all, Set.of()))
        .extractingByKeys(Audit.Question.STABILITY, Audit.Question.OUTAGE)
        .map(Audit.Verdict::finding)
        .containsExactly("stayed_up", "incomplete");
  }

  @Test
  void stopKeepsNoFailureThatTheOtherQuorumsMightExcuse() {
    var partial = new Evidence(Topology.uniform(2, 0, 100), Set.of(1, 2), true);
    partial.probes().add(new Probe(2, "k", 1, 1, 1, List.of("follower2"), ""));
    for (int write = 0; write < 5; write++) {
      partial.stability().add(false, "503");
    }
    Set<Audit.Question> all = Set.of(Audit.Question.values());
    assertThat(partial.verdicts(null, Set.of()))
        .extractingByKeys(Audit.Question.QUORUM, Audit.Question.STABILITY)
        .allMatch(verdict -> verdict.outcome() == Audit.Outcome.FAIL);
    assertThat(partial.verdictsAfterStop(Set.of(), all, Set.of()).values())
        .allMatch(verdict -> verdict.finding().equals("incomplete"));

    partial.stability().crashed("No response.");
    assertThat(partial.verdictsAfterStop(Set.of(), all, Set.of()))
        .extractingByKey(Audit.Question.STABILITY)
        .extracting(Audit.Verdict::finding)
        .isEqualTo("crashed");
  }

  @Test
  void twoCausesGetBothRemedies() {
    settle(AgreementCheck.Writes.LONE, Map.of("k", "new"));
    settle(AgreementCheck.Writes.RACING, Map.of("k", "old"));
    settle(AgreementCheck.Writes.LOAD, Map.of());
    assertThat(Remedies.addTo(evidence.agreement().judge()).remedy())
        .contains("order of arrival", "cancels the remaining calls");
  }

  private void settle(AgreementCheck.Writes writes, Map<String, String> follower) {
    KeyLog log = new KeyLog();
    log.confirmed("k", "new", 0, 1);
    var nodes = Map.of(Snapshot.LEADER, Map.of("k", "new"), "follower1", follower);
    evidence.agreement().add(1, writes, new Snapshot(List.of("k"), nodes), log);
  }
}
