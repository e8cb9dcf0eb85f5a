package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.ReadLease;
import io.quorate.core.store.Store;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads that wait for the renewal of a lease, on a clock that the test sets. */
final class ConfirmedReadsTest {
  private static final long LEASE_END = 100;
  private static final long MAX_WAIT = 50;

  private long nowNanos = LEASE_END;
  private long wallMillis;
  private final ConfirmedReads reads =
      new ConfirmedReads(Runnable::run, () -> nowNanos, () -> wallMillis, MAX_WAIT);

  private CompletableFuture<Boolean> await(long deadlineNanos) {
    reads.setLease(new ReadLease(LEASE_END, 0));
    return reads.awaitLease(deadlineNanos).toCompletableFuture();
  }

  @Test
  void readContinuesOnceTheLeaseIsRenewed() {
    CompletableFuture<Boolean> read = await(1_000);
    assertThat(read).isNotDone();
    reads.setLease(new ReadLease(LEASE_END + 1, 0));
    assertThat(read).isCompletedWithValue(true);
  }

  @Test
  void readFailsAtItsOwnDeadlineOrOnceTheLeaseHasLongExpired() {
    CompletableFuture<Boolean> patient = await(1_000);
    CompletableFuture<Boolean> hurried = await(LEASE_END + 10);
    nowNanos += 10;
    reads.setLease(new ReadLease(LEASE_END, 0));
    assertThat(hurried).isCompletedWithValue(false);
    assertThat(patient).isNotDone();

    nowNanos += MAX_WAIT;
    assertThat(await(1_000)).isCompletedWithValue(false);
    assertThat(patient).isCompletedWithValue(false);
  }

  @Test
  void readFailsWhenTheLeadershipEnds() {
    CompletableFuture<Boolean> read = await(1_000);
    reads.setLease(ReadLease.NONE);
    assertThat(read).isCompletedWithValue(false);
  }

  @Test
  void clusterTimeIsTheLeadersAndCountsASuspensionAtOnce() {
    long startMillis = 1_800_000_000_000L;
    reads.setClock(new ClusterClock(now -> startMillis, new Store(), nowNanos).originNanos());
    nowNanos += 999_999;
    assertThat(reads.clusterMillis()).isEqualTo(startMillis);
    nowNanos++;
    wallMillis++;
    assertThat(reads.clusterMillis()).isEqualTo(startMillis + 1);
    wallMillis += 60_000;
    assertThat(reads.clusterMillis()).isEqualTo(startMillis + 60_001);
  }

  @ParameterizedTest
  @ValueSource(longs = {500, -500, Long.MAX_VALUE / 2})
  void leaseEndsWhenOnlyTheWallClockHasMovedAndReadsWaitForItsRenewal(long stepMillis) {
    long untilNanos = nowNanos + 500_000_000;
    reads.setLease(new ReadLease(untilNanos, 0));
    wallMillis = 499;
    assertThat(reads.holdsLease()).isTrue();
    wallMillis = stepMillis;
    assertThat(reads.holdsLease()).isFalse();
    CompletableFuture<Boolean> read = reads.awaitLease(untilNanos).toCompletableFuture();
    reads.setLease(new ReadLease(untilNanos, stepMillis));
    assertThat(read).isCompletedWithValue(true);
  }
}
