package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.TestLimits;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ElectionBackoffTest {
  private final ElectionBackoff backoff =
      new ElectionBackoff(new TestLimits().heartbeatNanos(250, 500).linkTimeoutNanos(2_000).make());

  private long longestPause(long roundTripNanos) {
    backoff.onEpochUsed(roundTripNanos, -1);
    return backoff.pauseNanos();
  }

  @Test
  void rangeDoublesUpToItsLimitUntilItIsReset() {
    assertThat(LongStream.range(0, 6).map(epoch -> longestPause(1)))
        .containsExactly(250L, 500L, 1_000L, 2_000L, 4_000L, 4_000L);
    backoff.reset();
    assertThat(backoff.pauseNanos()).isZero();
    assertThat(longestPause(1)).isEqualTo(250);
  }

  @Test
  void firstRangeCoversTwoSlowVotes() {
    assertThat(longestPause(700)).isEqualTo(1_400);
  }
}
