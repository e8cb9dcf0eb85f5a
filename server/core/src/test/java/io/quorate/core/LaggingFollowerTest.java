package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.ClusterSettings;
import io.quorate.core.data.Key;
import io.quorate.core.data.ZoneSettings;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.FollowerState;
import org.junit.jupiter.api.Test;

/**
 * Three nodes with a default quorum of 1, unless a test sets another. One follower gets its
 * heartbeats, but not its writes.
 */
final class LaggingFollowerTest {

  private static final int NEAR = 0;
  private static final int FAR = 1;
  private static final long TICK = 10 * MILLI;
  private static final long NOTICED_NANOS = 3 * LINK_TIMEOUT_NANOS;
  private static final long GRACE_MILLIS = 20_000;

  private final ScriptedCluster cluster = new ScriptedCluster(2, new TestLimits());
  private final Leader leader = Cores.leaderOf(cluster.leader);

  private static Change expiring(String key, long ttlNanos) {
    return new Change(Key.of(key), new byte[1], Condition.NONE, ttlNanos / MILLI);
  }

  private void beginLag() {
    cluster.delayAppendsTo(FAR);
    cluster.write(1, LATE, put("burst"));
  }

  private boolean isReady() {
    return leader.writeReadiness(cluster.nowNanos()).isReady();
  }

  private FollowerState stateOfFar() {
    return leader.followers().views(cluster.nowNanos()).get(FAR).state();
  }

  private boolean watchesHaveAll() {
    return cluster.leader.feed().latest().version() == leader.lastVersion();
  }

  @Test
  void followerLearnsThatItLagsAndThatItHasRecovered() {
    beginLag();
    cluster.run(NOTICED_NANOS);
    assertThat(cluster.follower(FAR).view().lagging()).isTrue();
    assertThat(cluster.follower(NEAR).view().lagging()).isFalse();

    cluster.resumeAppendsTo(FAR);
    cluster.run(3 * TICK);
    assertThat(cluster.follower(FAR).view().lagging()).isFalse();
  }

  @Test
  void leaseOutlastsALagThatIsNoticedOnlyAfterItsTimeToLive() {
    beginLag();
    cluster.write(1, LATE, expiring("lease", LINK_TIMEOUT_NANOS / 2).withGrace(GRACE_MILLIS));
    cluster.kill(NEAR);
    cluster.run(10 * LINK_TIMEOUT_NANOS);
    assertThat(isReady()).isFalse();

    cluster.resumeAppendsTo(FAR);
    assertThat(isReady()).isTrue();
    cluster.run((GRACE_MILLIS - 50) * MILLI);
    assertThat(cluster.shows("lease")).isTrue();
    cluster.run(150 * MILLI);
    assertThat(cluster.shows("lease")).isFalse();
  }

  @Test
  void lagOfAFollowerThatIsNotNeededIsNoOutage() {
    beginLag();
    cluster.write(1, LATE, expiring("lease", NOTICED_NANOS).withGrace(GRACE_MILLIS));
    cluster.run(NOTICED_NANOS + 5 * TICK);
    assertThat(cluster.shows("lease")).isFalse();
    assertThat(isReady()).isTrue();
    assertThat(stateOfFar()).isEqualTo(FollowerState.CATCHING_UP);
    assertThat(leader.faultTolerance(cluster.nowNanos()).failures()).isZero();
  }

  @Test
  void slowQuorumIsNoOutage() {
    cluster.kill(NEAR);
    for (int round = 0; round < 6; round++) {
      beginLag();
      cluster.run(2 * LINK_TIMEOUT_NANOS);
      assertThat(isReady()).isTrue();
      assertThat(leader.store().outages().isOngoing()).isFalse();
      cluster.resumeAppendsTo(FAR);
    }
  }

  @Test
  void delayThatIsInjectedOnAllLinksIsNoLag() {
    long delayNanos = 5 * LINK_TIMEOUT_NANOS;
    var settings = new ClusterSettings(1, delayNanos, delayNanos, ZoneSettings.NONE);
    cluster.leader.operator().changeSettings(settings, LATE, done -> {}, cluster.nowNanos());
    beginLag();
    cluster.run(delayNanos + LINK_TIMEOUT_NANOS);
    assertThat(stateOfFar()).isEqualTo(FollowerState.STREAMING);
  }

  @Test
  void pauseOfTheLeaderIsNoLag() {
    beginLag();
    cluster.run(TICK);
    cluster.pause(NOTICED_NANOS);
    cluster.leader.onPaused(NOTICED_NANOS);
    cluster.run(TICK);
    assertThat(stateOfFar()).isEqualTo(FollowerState.STREAMING);
  }

  @Test
  void followerJustBelowTheThresholdHasNotRecovered() {
    beginLag();
    cluster.run(LINK_TIMEOUT_NANOS * 3 / 4);
    cluster.write(1, LATE, put("second"));
    cluster.run(LINK_TIMEOUT_NANOS * 9 / 4);
    cluster.deliverOldestAppendTo(FAR);
    assertThat(stateOfFar()).isEqualTo(FollowerState.CATCHING_UP);
    cluster.deliverOldestAppendTo(FAR);
    assertThat(stateOfFar()).isEqualTo(FollowerState.STREAMING);
  }

  @Test
  void defaultWriteHoldsUpWatchesForALinkTimeoutUntilTheLagIsNoticed() {
    cluster.setDefaultQuorum(2);
    beginLag();
    var all = cluster.write(2, LATE, put("report"));
    cluster.write(1, LATE, put("config"));
    cluster.run(LINK_TIMEOUT_NANOS / 2);
    assertThat(watchesHaveAll()).isFalse();
    cluster.run(LINK_TIMEOUT_NANOS / 2 + 2 * TICK);
    assertThat(watchesHaveAll()).isTrue();
    assertThat(all.outcomes).isEmpty();
    cluster.resumeAppendsTo(FAR);
    assertThat(all.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void defaultWriteHoldsUpNoWatchOnceTheLagIsNoticed() {
    cluster.setDefaultQuorum(2);
    beginLag();
    cluster.run(NOTICED_NANOS);
    assertThat(cluster.write(2, LATE, ScriptedCluster.delete("burst")).refusals).isEmpty();
    cluster.write(1, LATE, put("config"));
    cluster.run(TICK);
    assertThat(watchesHaveAll()).isTrue();
  }

  @Test
  void lockThatWasTakenWithAllFollowersExpiresOnTime() {
    cluster.write(2, LATE, expiring("lock", NOTICED_NANOS));
    beginLag();
    cluster.run(NOTICED_NANOS + TICK);
    assertThat(cluster.shows("lock")).isFalse();
  }
}
