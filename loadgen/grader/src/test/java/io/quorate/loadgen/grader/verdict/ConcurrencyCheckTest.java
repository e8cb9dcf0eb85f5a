package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.Topology;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ConcurrencyCheckTest {
  /** A lock completes a write in the time of a lone one; five threads in the mean delay. */
  @ParameterizedTest
  @CsvSource({
    "0, 833, 833, one_at_a_time",
    "0, 833, 500, queued",
    "500, 917, 917, one_at_a_time",
    "500, 917, 750, unexplained"
  })
  void poolIsNotTakenForALock(double minMs, double loneMs, double eachMs, String finding) {
    ConcurrencyCheck check = new ConcurrencyCheck(Topology.uniform(5, minMs, 1000), 5);
    for (int round = 0; round < 4; round++) {
      check.addRound(ConcurrencyCheck.CLIENTS * ConcurrencyCheck.WRITES_EACH * eachMs);
    }
    List<Probe> lone = Collections.nCopies(15, new Probe(5, "k", loneMs, 1, 5, List.of(), ""));
    Audit.Verdict latency = new Audit.Verdict(Audit.Outcome.PASS, "follows_quorum", "", List.of());
    assertThat(check.judge(lone, latency).finding()).isEqualTo(finding);
  }
}
