package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.ClusterClock;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Reads that wait for the renewal of a lease, on a clock that the test sets. */
final class ConfirmedReadsTest {
  private static final long LEASE_END = 100;
  private static final long MAX_WAIT = 50;

  private long nowNanos = LEASE_END;
  private final ConfirmedReads reads = new ConfirmedReads(Runnable::run, () -> nowNanos, MAX_WAIT);

  private CompletableFuture<Boolean> await(long deadlineNanos) {
    reads.setLease(LEASE_END);
    return reads.awaitLease(deadlineNanos).toCompletableFuture();
  }

  @Test
  void readContinuesOnceTheLeaseIsRenewed() {
    CompletableFuture<Boolean> read = await(1_000);
    assertThat(read).isNotDone();
    reads.setLease(LEASE_END + 1);
    assertThat(read).isCompletedWithValue(true);
  }

  @Test
  void readFailsAtItsOwnDeadlineOrOnceTheLeaseHasLongExpired() {
    CompletableFuture<Boolean> patient = await(1_000);
    CompletableFuture<Boolean> hurried = await(LEASE_END + 10);
    nowNanos += 10;
    reads.setLease(LEASE_END);
    assertThat(hurried).isCompletedWithValue(false);
    assertThat(patient).isNotDone();

    nowNanos += MAX_WAIT;
    assertThat(await(1_000)).isCompletedWithValue(false);
    assertThat(patient).isCompletedWithValue(false);
  }

  @Test
  void readFailsWhenTheLeadershipEnds() {
    CompletableFuture<Boolean> read = await(1_000);
    reads.setLease(Long.MIN_VALUE);
    assertThat(read).isCompletedWithValue(false);
  }

  @Test
  void valueExpiresWhenTheLeadersClockReachesItsExpiry() {
    Store store = new Store();
    ClusterClock clock = new ClusterClock(now -> 1_800_000_000_000L, store, nowNanos);
    Key key = Key.of("k");
    store.put(
        new Mutation(key, new byte[1], 1, 1, Attributes.expiring(1, clock.millis(nowNanos) + 1)));
    Entry entry = Objects.requireNonNull(store.newest(key));
    reads.setClock(clock.originNanos());

    nowNanos += 999_999;
    assertThat(reads.hasExpired(entry)).isFalse();
    nowNanos++;
    assertThat(reads.hasExpired(entry)).isTrue();
  }
}
