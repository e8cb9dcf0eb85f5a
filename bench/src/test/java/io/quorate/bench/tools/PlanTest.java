package io.quorate.bench.tools;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PlanTest {
  @ParameterizedTest
  @CsvSource({"1, 1, 5000", "3, 5, 3333", "4, 5, 4166", "5, 5, 5000", "9, 9, 5000"})
  void publishableRunHasFiveRoundsOfApplicationsInTheSameTime(
      int requested, int rounds, long turnMillis) {
    Plan plan = Plan.full(requested).forApplications();

    assertThat(plan.rounds()).isEqualTo(rounds);
    assertThat(plan.turn().toMillis()).isEqualTo(turnMillis);
  }
}
