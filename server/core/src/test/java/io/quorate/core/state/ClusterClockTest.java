package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.NoOpOutbox;
import io.quorate.core.Node;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Revision;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.store.Entry;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The cluster's time while wall clocks are wrong or are set. */
final class ClusterClockTest {

  private static final LeaderLimits LIMITS = new TestLimits().make();
  private static final long MILLI = 1_000_000L;
  private static final long YEAR_MILLIS = 365L * 24 * 3_600 * 1_000;
  private static final long BEGAN_MILLIS = 50 * YEAR_MILLIS;
  private static final long TTL_MILLIS = 100;
  private static final Key KEY = Key.of("k");

  /** A wall clock that the test sets, and that records what the cluster clock saves. */
  private static final class Machine implements WallClock {
    long offsetMillis;
    long sleptMillis;
    Estimate known = new Estimate(0, false);
    long savedMillis;
    long savedAheadMillis;

    @Override
    public long millis(long nowNanos) {
      return BEGAN_MILLIS + nowNanos / MILLI + sleptMillis + offsetMillis;
    }

    @Override
    public long sleptMillis() {
      return sleptMillis;
    }

    @Override
    public Estimate estimate(long nowNanos) {
      return known;
    }

    @Override
    public void save(long clusterMillis, long aheadMillis, boolean hasExpiringValues) {
      savedMillis = clusterMillis;
      savedAheadMillis = aheadMillis;
    }
  }

  private final Machine machine = new Machine();
  private final Store store = new Store(HeapRegions.NONE);

  private ClusterClock clock() {
    return new ClusterClock(machine, store, 0);
  }

  private Node node() {
    Membership alone = new Membership(List.of("http://leader"), 0, 0, 0, 0);
    NodeSettings settings =
        new NodeSettings(
            new ProcessIdentity(1, 1),
            alone,
            0,
            false,
            () -> false,
            0,
            0,
            0,
            AvailabilitySettings.FIXED,
            LIMITS,
            machine,
            () -> 7,
            "",
            ClientAccess.UNSPECIFIED);
    Node node = Cores.start(settings, new NoOpOutbox());
    node.tick(0);
    return node;
  }

  private static void putWithTimeToLive(Node node) {
    List<Change> changes = List.of(new Change(KEY, new byte[1], Condition.NONE, TTL_MILLIS));
    node.clients().propose(TestRequests.write(changes, null, 0, MILLI, Waiter.NONE), 0);
  }

  @ParameterizedTest
  @ValueSource(longs = {-50 * YEAR_MILLIS, -700, 300, 700, 50 * YEAR_MILLIS})
  void changedWallClockExpiresNoValueEarlyOrLate(long byMillis) {
    Node node = node();
    putWithTimeToLive(node);
    machine.offsetMillis = byMillis;
    node.tick((TTL_MILLIS - 1) * MILLI);
    assertThat(node.store().keys()).isOne();
    node.tick(TTL_MILLIS * MILLI);
    assertThat(node.store().keys()).isZero();
    assertThat(node.state().lastVersion()).isEqualTo(2);
  }

  @Test
  void clientsSeeExpiryInCurrentWallClockTime() {
    Node node = node();
    putWithTimeToLive(node);
    Entry entry = Objects.requireNonNull(node.store().newest(KEY));
    long expiryMillis = BEGAN_MILLIS + TTL_MILLIS;
    assertThat(node.store().wallMillis(entry.expiresAtMillis())).isEqualTo(expiryMillis);
    machine.offsetMillis = YEAR_MILLIS;
    node.tick(MILLI);
    assertThat(node.store().wallMillis(entry.expiresAtMillis()))
        .isEqualTo(expiryMillis + YEAR_MILLIS);
    Mutation event = Objects.requireNonNull(node.feed().read(new Revision(1, 1)));
    assertThat(event.attributes().expiresAtMillis()).isEqualTo(expiryMillis + YEAR_MILLIS);
    assertThat(node.store().copy(1 << 20).next().attributes().expiresAtMillis())
        .isEqualTo(expiryMillis + YEAR_MILLIS);
    machine.offsetMillis = 0;
    node.tick(2 * MILLI);
    assertThat(node.store().wallMillis(entry.expiresAtMillis())).isEqualTo(expiryMillis);
  }

  @Test
  void clockStepsThatCancelOutLeaveNoOffset() {
    ClusterClock clock = clock();
    clock.onBecameLeader(0);
    machine.offsetMillis = -YEAR_MILLIS;
    clock.poll(MILLI);
    assertThat(machine.savedAheadMillis).isEqualTo(YEAR_MILLIS);
    machine.offsetMillis = 3;
    clock.poll(2 * MILLI);
    assertThat(machine.savedAheadMillis).isZero();
    assertThat(machine.savedMillis).isEqualTo(BEGAN_MILLIS + 2);
  }

  /** Expiry times do not stop while the machine sleeps. */
  @Test
  void machineSleepCountsTowardsClusterTime() {
    ClusterClock clock = clock();
    machine.sleptMillis = YEAR_MILLIS;
    clock.poll(MILLI);
    assertThat(clock.millis(MILLI)).isEqualTo(BEGAN_MILLIS + YEAR_MILLIS + 1);
    machine.sleptMillis += YEAR_MILLIS;
    machine.offsetMillis = -5 * YEAR_MILLIS;
    clock.poll(2 * MILLI);
    assertThat(clock.millis(2 * MILLI)).isEqualTo(BEGAN_MILLIS + 2 * YEAR_MILLIS + 2);
  }

  @Test
  void clusterTimeContinuesFromThePreviousProcess() {
    machine.offsetMillis = 5;
    machine.known = new WallClock.Estimate(-YEAR_MILLIS, true);
    ClusterClock clock = clock();
    assertThat(clock.isCertain()).isTrue();
    assertThat(clock.millis(MILLI)).isEqualTo(BEGAN_MILLIS - YEAR_MILLIS + 6);
    assertThat(store.wallMillis(clock.millis(0))).isEqualTo(machine.millis(0));
  }

  @Test
  void uncertainClockSavesNothingAndAdoptsACertainOne() {
    machine.offsetMillis = YEAR_MILLIS;
    ClusterClock clock = clock();
    clock.poll(MILLI);
    assertThat(machine.savedMillis).isZero();
    clock.syncIfUncertain(BEGAN_MILLIS, MILLI);
    clock.syncIfUncertain(7, MILLI);
    assertThat(clock.millis(2 * MILLI)).isEqualTo(BEGAN_MILLIS + 1);
    clock.poll(2 * MILLI);
    assertThat(machine.savedAheadMillis).isEqualTo(-YEAR_MILLIS - 1);
  }

  @Test
  void delayedFirstMessageDoesNotDisturbACorrectClock() {
    ClusterClock clock = clock();
    clock.syncToLeader(BEGAN_MILLIS - 700, 0);
    clock.poll(MILLI);
    assertThat(machine.savedMillis).isEqualTo(BEGAN_MILLIS + 1);
    assertThat(machine.savedAheadMillis).isZero();
  }

  @Test
  void delayedMessageDoesNotSetTheClockBack() {
    ClusterClock clock = clock();
    clock.syncToLeader(BEGAN_MILLIS, 0);
    clock.syncToLeader(BEGAN_MILLIS + 10, 900 * MILLI);
    clock.syncToLeader(BEGAN_MILLIS + 999, 1_000 * MILLI);
    assertThat(clock.millis(1_000 * MILLI)).isEqualTo(BEGAN_MILLIS + 1_000);
    clock.syncToLeader(BEGAN_MILLIS + 2_005, 2_000 * MILLI);
    assertThat(clock.millis(2_000 * MILLI)).isEqualTo(BEGAN_MILLIS + 2_005);
  }

  @Test
  void clockAheadOfItsLeaderIsSetBackByTheSmallestOffsetSeen() {
    ClusterClock clock = clock();
    clock.syncToLeader(BEGAN_MILLIS, 0);
    for (long latencyMillis : List.of(30L, 10L, 20L, 40L, 50L, 60L, 70L, 80L)) {
      assertThat(clock.millis(0)).isEqualTo(BEGAN_MILLIS);
      clock.syncToLeader(BEGAN_MILLIS - YEAR_MILLIS - latencyMillis, 0);
    }
    assertThat(clock.millis(0)).isEqualTo(BEGAN_MILLIS - YEAR_MILLIS - 10);
  }
}
