package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.ReadLeasePromise;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionTimerTest {

  private static final long LEASE = TimeUnit.SECONDS.toNanos(2);

  private static final long SHORT_READ_LEASE = LEASE / 4;

  private final ElectionTimer timer = new ElectionTimer(LEASE);

  @Test
  void arrivingTransferPostponesTheElectionForAFewTimeouts() {
    timer.onHeartbeat(LEASE / 4, 0);
    long now = 0;
    while (!timer.hasExpired(now) && now < 100 * LEASE) {
      timer.onTransfer(now);
      now += LEASE / 10;
    }
    assertThat(now).isBetween(5 * LEASE, 7 * LEASE);
  }

  @Test
  void timerExpiresOneLeaseAfterTheLastLeaderContact() {
    timer.start(0);
    timer.reset(LEASE);

    assertThat(timer.hasExpired(2 * LEASE)).isFalse();
    assertThat(timer.hasExpired(2 * LEASE + LEASE / 10)).isTrue();
  }

  @Test
  void shortLeaseGivesAShortTimeout() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    assertExpiresAfter(TimeUnit.MILLISECONDS.toNanos(800));
    assertThat(timer.leaderLeftNanos(SHORT_READ_LEASE))
        .isEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
  }

  @Test
  void closedConnectionSkipsTheSilenceButNotTheLease() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    timer.onDisconnected();
    timer.postpone(SHORT_READ_LEASE);
    assertExpiresAfter(ReadLeasePromise.withMargin(SHORT_READ_LEASE));
    assertThat(timer.leaderLeftNanos(0)).isZero();
  }

  @Test
  void timeoutIsPostponedAtMostToTheFullLease() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    for (long now = 0; now < 2 * LEASE; now += SHORT_READ_LEASE) {
      timer.postpone(now);
    }
    assertExpiresAfter(ReadLeasePromise.withMargin(LEASE));
  }

  private void assertExpiresAfter(long nanos) {
    assertThat(timer.hasExpired(nanos)).isFalse();
    assertThat(timer.hasExpired(nanos + 1)).isTrue();
  }

  @Test
  void nodeThatHasJustStartedWaitsLongerForALeaderThatStartsSlowly() {
    timer.start(0);

    assertThat(timer.hasExpired(5 * LEASE)).isFalse();
    assertThat(timer.hasExpired(5 * LEASE + LEASE / 2)).isTrue();
  }
}
