package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** How long requests wait for a log that stays busy. */
final class HeldRequestsTest {

  private static final long TIMEOUT_NANOS = 1_000;

  private final HeldRequests held = new HeldRequests(1 << 20, TIMEOUT_NANOS);

  @Test
  void timeoutCountsFromTheArrivalOfTheOldestRequest() {
    long arrivalNanos = 10 * TIMEOUT_NANOS;
    held.add((mayWait, nowNanos) -> !mayWait, List.of(), arrivalNanos);
    held.add((mayWait, nowNanos) -> !mayWait, List.of(), arrivalNanos + TIMEOUT_NANOS / 2);

    held.release(arrivalNanos + TIMEOUT_NANOS);
    assertThat(held.isEmpty()).isFalse();
    held.release(arrivalNanos + TIMEOUT_NANOS + 1);
    assertThat(held.isEmpty()).isTrue();
  }
}
