package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import io.quorate.core.store.Store;
import org.junit.jupiter.api.Test;

/** Values with a grace period under one leader, whose default write needs its only follower. */
final class GracePeriodTest {

  private static final long TTL_MILLIS = 200;
  private static final long GRACE_MILLIS = 3_000;

  private final ScriptedCluster cluster = new ScriptedCluster(1, new TestLimits());
  private final Store store = cluster.leader.store();

  private static Change put(String key, long ttlMillis) {
    return new Change(Key.of(key), new byte[] {'1'}, Condition.NONE, ttlMillis);
  }

  private static Change lease(String key) {
    return put(key, TTL_MILLIS).withGrace(GRACE_MILLIS);
  }

  private void write(Change change) {
    assertThat(cluster.write(1, LATE, change).refusals).isEmpty();
  }

  private void run(long millis) {
    cluster.run(millis * MILLI);
  }

  /** Ends shortly after the follower has returned. */
  private void loseFollowerFor(long millis) {
    cluster.kill(0);
    run(millis);
    cluster.revive(0);
    for (int tick = 0; tick < 100 && store.outages().isOngoing(); tick++) {
      run(10);
    }
    assertThat(store.outages().isOngoing()).isFalse();
  }

  private long timeMillis() {
    return cluster.leader.clusterMillis(cluster.nowNanos());
  }

  private Presence read(String name) {
    Key key = Key.of(name);
    return Presence.of(store, key, store.confirmed(key), timeMillis());
  }

  private void assertExpiresAfterGrace(String key) {
    run(GRACE_MILLIS - 50);
    assertThat(read(key)).isEqualTo(Presence.PRESENT);
    run(150);
    assertThat(read(key)).isEqualTo(Presence.ABSENT);
  }

  @Test
  void valueExpiresOnTimeWithoutAnOutage() {
    write(lease("lease"));
    run(TTL_MILLIS - 10);
    assertThat(read("lease")).isEqualTo(Presence.PRESENT);
    run(50);
    assertThat(read("lease")).isEqualTo(Presence.ABSENT);
  }

  @Test
  void leaseAndItsKeyOutlastAnOutageThatBeginsUnnoticed() {
    write(lease("lease"));
    write(put("lock", TTL_MILLIS));
    write(
        new Change(
            Key.of("key"),
            new byte[1],
            Condition.NONE,
            0,
            Key.of("lease"),
            Operation.Basic.WRITE,
            0));
    loseFollowerFor(10_000);
    run(10);
    assertThat(read("lock")).isEqualTo(Presence.ABSENT);
    assertExpiresAfterGrace("key");
    assertThat(read("lease")).isEqualTo(Presence.ABSENT);
  }

  @Test
  void valueOutlastsAPauseOfTheLeader() {
    write(lease("lease"));
    cluster.pause(700 * MILLI);
    assertThat(read("lease")).as("before the first tick").isEqualTo(Presence.PRESENT);
    assertExpiresAfterGrace("lease");
  }

  @Test
  void fifthOutageExtendsOnlyValuesThatWereWrittenAgain() {
    write(lease("dead"));
    for (int outage = 0; outage < 4; outage++) {
      loseFollowerFor(1_500);
      run(100);
    }
    assertThat(read("dead")).isEqualTo(Presence.PRESENT);
    write(lease("alive"));
    loseFollowerFor(5_000);
    run(50);
    assertThat(read("dead")).isEqualTo(Presence.ABSENT);
    assertThat(read("alive")).isEqualTo(Presence.PRESENT);
  }

  @Test
  void renewalEndsTheExtension() {
    write(lease("lease"));
    loseFollowerFor(1_500);
    write(new Change(Key.of("lease"), null, Condition.NONE, TTL_MILLIS).withGrace(GRACE_MILLIS));
    assertThat(store.newest(Key.of("lease")))
        .extracting(Entry::graceMillis)
        .isEqualTo(GRACE_MILLIS);
    run(TTL_MILLIS + 50);
    assertThat(read("lease")).isEqualTo(Presence.ABSENT);
  }

  @Test
  void renewalWithoutGraceOutlastsTheNextOutage() {
    write(lease("lease"));
    write(new Change(Key.of("lease"), null, new Condition(EntityTags.ANY, null), TTL_MILLIS));
    loseFollowerFor(1_500);
    assertExpiresAfterGrace("lease");
  }

  @Test
  void successorOfAnExpiredLeaseInheritsNoGrace() {
    write(lease("lease"));
    write(
        new Change(
            Key.of("member"),
            new byte[0],
            Condition.NONE,
            0,
            Key.of("lease"),
            Operation.Basic.WRITE,
            0));
    run(TTL_MILLIS + 50);
    write(put("lease", TTL_MILLIS));
    assertThat(store.newest(Key.of("lease"))).extracting(Entry::graceMillis).isEqualTo(0L);
  }

  @Test
  void keepTakesOverTheExtension() {
    write(lease("lease"));
    loseFollowerFor(1_500);
    write(put("lease", Change.KEEP_TTL));
    assertExpiresAfterGrace("lease");
  }

  @Test
  void frequentAddsDoNotKeepACounter() {
    write(lease("counter"));
    for (long millis = 0; millis < TTL_MILLIS + 50; millis += 10) {
      run(10);
      write(Change.of(new Operation.Add(1, 0), Key.of("counter"), Condition.NONE));
    }
    assertThat(store.expiries().size()).as("the counter has begun again").isZero();
  }

  @Test
  void extendedValuesLeaveTheSchedulesFront() {
    for (int i = 0; i < 100; i++) {
      write(lease("lease" + i));
    }
    loseFollowerFor(1_500);
    run(1_000);
    assertThat(store.keys()).isEqualTo(100);
    assertThat(store.expiries().anyDueWithGrace(timeMillis())).isFalse();
  }

  @Test
  void logThatTakesNoWritesIsAnOutageAlthoughItsDiskIsNotFull() {
    LimitedDisk disk = new LimitedDisk();
    cluster.leader.state().attach(disk);
    write(lease("lease"));

    disk.setBusy(0);
    run(2 * GRACE_MILLIS);
    assertThat(store.outages().isOngoing()).isTrue();
    disk.setBusy(Long.MAX_VALUE);
    run(100);

    assertThat(store.outages().isOngoing()).isFalse();
    assertThat(read("lease")).isEqualTo(Presence.PRESENT);
  }
}
