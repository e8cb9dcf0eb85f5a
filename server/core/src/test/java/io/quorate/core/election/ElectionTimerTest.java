package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.ReadLeasePromise;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ElectionTimerTest {

  private static final long READ_LEASE = TimeUnit.SECONDS.toNanos(2);

  private static final long SHORT_READ_LEASE = READ_LEASE / 4;

  private final ElectionTimer timer = new ElectionTimer(READ_LEASE);

  @Test
  void arrivingTransferPostponesTheElectionForAFewTimeouts() {
    timer.onHeartbeat(READ_LEASE / 4, 0);
    long now = 0;
    while (!timer.hasExpired(now) && now < 100 * READ_LEASE) {
      timer.onTransfer(now);
      now += READ_LEASE / 10;
    }
    assertThat(now).isBetween(5 * READ_LEASE, 7 * READ_LEASE);
  }

  @Test
  void timerExpiresOneReadLeaseAfterTheLastLeaderContact() {
    timer.start(0);
    timer.reset(READ_LEASE);

    assertThat(timer.hasExpired(2 * READ_LEASE)).isFalse();
    assertThat(timer.hasExpired(2 * READ_LEASE + READ_LEASE / 10)).isTrue();
  }

  @Test
  void shortReadLeaseGivesAShortTimeout() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    assertExpiresAfter(TimeUnit.MILLISECONDS.toNanos(800));
    assertThat(timer.leaderLeftNanos(SHORT_READ_LEASE))
        .isEqualTo(TimeUnit.MILLISECONDS.toNanos(300));
  }

  @Test
  void closedConnectionSkipsTheSilenceButNotTheReadLease() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    timer.onDisconnected();
    timer.postpone(SHORT_READ_LEASE);
    assertExpiresAfter(ReadLeasePromise.withMargin(SHORT_READ_LEASE));
    assertThat(timer.leaderLeftNanos(0)).isZero();
  }

  @Test
  void timeoutIsPostponedAtMostToTheFullReadLease() {
    timer.onHeartbeat(SHORT_READ_LEASE, 0);
    for (long now = 0; now < 2 * READ_LEASE; now += SHORT_READ_LEASE) {
      timer.postpone(now);
    }
    assertExpiresAfter(ReadLeasePromise.withMargin(READ_LEASE));
  }

  private void assertExpiresAfter(long nanos) {
    assertThat(timer.hasExpired(nanos)).isFalse();
    assertThat(timer.hasExpired(nanos + 1)).isTrue();
  }

  @Test
  void nodeThatHasJustStartedWaitsLongerForALeaderThatStartsSlowly() {
    timer.start(0);

    assertThat(timer.hasExpired(READ_LEASE + READ_LEASE / 2)).isFalse();
    assertThat(timer.hasExpired(2 * READ_LEASE)).isTrue();
  }
}
