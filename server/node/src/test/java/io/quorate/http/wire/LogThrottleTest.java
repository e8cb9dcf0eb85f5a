package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LogThrottleTest {

  private static final long MINUTE = TimeUnit.MINUTES.toNanos(1);

  @ParameterizedTest
  @ValueSource(longs = {0, Long.MIN_VALUE, Long.MAX_VALUE - 1})
  void firstWarningPassesAndThenOneAMinute(long startNanos) {
    var throttle = new LogThrottle(startNanos);
    assertThat(throttle.tryAcquire(startNanos)).isTrue();
    assertThat(throttle.tryAcquire(startNanos + MINUTE - 1)).isFalse();
    assertThat(throttle.tryAcquire(startNanos + 5 * MINUTE)).isTrue();
    assertThat(throttle.tryAcquire(startNanos + 5 * MINUTE + 1)).isFalse();
  }
}
