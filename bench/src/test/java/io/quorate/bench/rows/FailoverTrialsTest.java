package io.quorate.bench.rows;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class FailoverTrialsTest {
  @Test
  void faultWaitsUntilRestartedNodesMayVote() {
    for (int round = 1; round <= 30; round++) {
      assertThat(FailoverTrials.loadBeforeFault(round, Duration.ofMillis(200)).toMillis())
          .isBetween(2_300L, 3_300L);
    }
  }

  @Test
  void faultsFollowASecondOfLoadAtDifferentPhasesOfTheHeartbeat() {
    assertThat(
            IntStream.rangeClosed(1, 7)
                .mapToObj(
                    round ->
                        FailoverTrials.loadBeforeFault(round, Duration.ofMinutes(1)).toMillis()))
        .allMatch(millis -> millis >= 1_000 && millis < 2_000)
        .extracting(millis -> millis % 100)
        .doesNotHaveDuplicates();
  }
}
