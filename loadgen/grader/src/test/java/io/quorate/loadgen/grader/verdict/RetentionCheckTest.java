package io.quorate.loadgen.grader.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RetentionCheckTest {
  /** Kiwi is confirmed before fig is sent. Plum overlaps both, so it may be the last. */
  @ParameterizedTest
  @CsvSource({"fig,writes_kept", "plum,writes_kept", "kiwi,overwrites_lost", "pear,writes_lost"})
  void onlyAWriteThatNoOtherFollowedMayRemain(String held, String finding) {
    KeyLog log = new KeyLog();
    log.confirmed("k", "kiwi", 0, 10);
    log.confirmed("k", "plum", 5, 25);
    log.confirmed("k", "fig", 20, 30);
    log.confirmed("failed", "kiwi", 0, 10);
    log.failed("failed");
    RetentionCheck check = new RetentionCheck();
    check.add(1, new Snapshot(log.keys(), Map.of(Snapshot.LEADER, Map.of("k", held))), log);
    Audit.Verdict verdict = check.judge();
    assertThat(verdict.finding()).isEqualTo(finding);
    assertThat(verdict.timeline() != null).isEqualTo(verdict.outcome() == Audit.Outcome.FAIL);
    assertThat(log.keys()).isEqualTo(List.of("k"));
  }
}
