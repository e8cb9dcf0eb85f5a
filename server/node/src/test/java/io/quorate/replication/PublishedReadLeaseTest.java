package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.ClusterClock;
import io.quorate.core.state.ReadLease;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What reads on other threads see of the read lease and the time, on a clock that the test sets.
 */
final class PublishedReadLeaseTest {
  private long nowNanos = 100;
  private long wallMillis;
  private final PublishedReadLease reads = new PublishedReadLease(() -> nowNanos, () -> wallMillis);

  @Test
  void clusterTimeIsTheLeadersAndCountsASuspensionAtOnce() {
    long startMillis = 1_800_000_000_000L;
    reads.setClock(
        new ClusterClock(now -> startMillis, new Store(HeapRegions.NONE), nowNanos).originNanos());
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
  void readLeaseEndsUntilItsRenewalWhenOnlyTheWallClockHasMoved(long stepMillis) {
    long untilNanos = nowNanos + 500_000_000;
    reads.set(new ReadLease(untilNanos, 0));
    wallMillis = 499;
    assertThat(reads.holds()).isTrue();
    wallMillis = stepMillis;
    assertThat(reads.holds()).isFalse();

    reads.set(new ReadLease(untilNanos, stepMillis));
    assertThat(reads.holds()).isTrue();
  }
}
