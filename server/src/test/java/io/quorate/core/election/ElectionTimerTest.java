package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionTimerTest {

  private static final long LEASE = TimeUnit.SECONDS.toNanos(2);

  private final ElectionTimer timer = new ElectionTimer(LEASE);

  @Test
  void timerExpiresOneLeaseAfterTheLastLeaderContact() {
    timer.start(0);
    timer.reset(LEASE);

    assertThat(timer.hasExpired(2 * LEASE)).isFalse();
    assertThat(timer.hasExpired(2 * LEASE + LEASE / 10)).isTrue();
  }

  @Test
  void nodeThatHasJustStartedWaitsLongerForALeaderThatStartsSlowly() {
    timer.start(0);

    assertThat(timer.hasExpired(5 * LEASE)).isFalse();
    assertThat(timer.hasExpired(5 * LEASE + LEASE / 2)).isTrue();
  }
}
