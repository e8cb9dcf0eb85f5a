package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionTimerTest {

  private static final long LEASE = TimeUnit.SECONDS.toNanos(2);

  private final ElectionTimer silence = new ElectionTimer(LEASE);

  @Test
  void leaderThatWasHeardIsLostAfterItsLease() {
    silence.start(0);
    silence.reset(LEASE);

    assertThat(silence.hasExpired(2 * LEASE)).isFalse();
    assertThat(silence.hasExpired(2 * LEASE + LEASE / 10)).isTrue();
  }

  @Test
  void nodeThatHasJustStartedWaitsLongerForALeaderThatStartsSlowly() {
    silence.start(0);

    assertThat(silence.hasExpired(5 * LEASE)).isFalse();
    assertThat(silence.hasExpired(5 * LEASE + LEASE / 2)).isTrue();
  }
}
