package io.quorate.loadgen.engine.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.IntToLongFunction;
import org.junit.jupiter.api.Test;

final class SteadyRateTest {
  private static final int NEVER = 60;

  private static int secondsUntilSteady(IntToLongFunction requestsInSecond) {
    SteadyRate rate = new SteadyRate();
    long count = 0;
    int second = 0;
    while (second < NEVER && !rate.isSteady()) {
      count += requestsInSecond.applyAsLong(second);
      second++;
      rate.record(second, count);
    }
    return second;
  }

  @Test
  void warmClusterIsSteadyAfterThreeWindows() {
    assertThat(secondsUntilSteady(second -> 10_000 + 400L * (second % 3))).isEqualTo(6);
  }

  @Test
  void newClusterIsSteadyOnceItsRateStopsRising() {
    assertThat(secondsUntilSteady(second -> 1_000L * Math.min(second + 1, 12))).isEqualTo(16);
  }

  @Test
  void clusterThatConfirmsNothingIsNeverSteady() {
    assertThat(secondsUntilSteady(second -> 0)).isEqualTo(NEVER);
  }
}
