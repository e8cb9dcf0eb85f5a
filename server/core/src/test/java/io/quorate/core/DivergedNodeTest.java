package io.quorate.core;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.kv.Condition;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a leader serves, and whom it chooses as its successor, once data is known to differ. */
final class DivergedNodeTest {

  private final ScriptedCluster cluster = new ScriptedCluster(2, new TestLimits());

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void followerThatAnEarlierLeaderHasFoundToDifferIsNoTarget(int follower) {
    cluster.follower(follower).state().setDiverged(true);
    cluster.run(100 * ScriptedCluster.MILLI);
    assertThat(Cores.leaderOf(cluster.leader).targets().best(cluster.nowNanos()))
        .isEqualTo(1 - follower);
  }

  @Test
  void divergedLeaderStaysUntilAnotherCanBeElected() {
    cluster.kill(0);
    cluster.kill(1);
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    cluster.leader.state().setDiverged(true);
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isZero();

    cluster.revive(0);
    cluster.revive(1);
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isOne();
  }

  @Test
  void divergedLeaderDecidesNoWriteWhileASoundNodeCanLead() {
    cluster.write(1, LATE, put("a"));
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    diverge();
    assertThat(cluster.leader.isFenced()).isTrue();

    long version = cluster.leader.state().lastVersion();
    cluster.write(1, LATE, put("a", new Condition(EntityTags.ANY, null)));
    cluster.run(3 * LINK_TIMEOUT_NANOS); // into the pause after a failed hand-over

    assertThat(cluster.leader.isFenced()).isTrue();
    assertThat(cluster.leader.state().lastVersion()).isEqualTo(version);
    cluster.leader.setDiverged(false, cluster.nowNanos());
    assertThat(cluster.leader.state().lastVersion())
        .as("the write has waited")
        .isGreaterThan(version);
  }

  @Test
  void divergedLeaderServesNothingIfNoSoundNodeIsUp() {
    cluster.follower(0).state().setDiverged(true);
    cluster.kill(1);
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    diverge();
    cluster.run(20 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isZero();
    assertServesNothing();
  }

  @Test
  void divergedLeaderServesNothingAfterFailedHandOvers() {
    diverge();
    cluster.run(13 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isEqualTo(3);
    assertServesNothing();
  }

  @Test
  void repairedLeaderServesAgain() {
    diverge();
    cluster.leader.setDiverged(false, cluster.nowNanos());
    assertServes();
  }

  @Test
  void slowDiskIsBetterThanWrongData() {
    cluster.reportDiskSpeed(0, DiskSpeed.SLOW);
    cluster.reportDiskSpeed(1, DiskSpeed.SLOW);
    cluster.run(LINK_TIMEOUT_NANOS);
    diverge();
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isOne();
  }

  /** An attempt takes two link timeouts here, because no follower ever takes over. */
  @Test
  void eachFailedAttemptDoublesThePause() {
    diverge();
    cluster.run(LINK_TIMEOUT_NANOS);
    int attempts = 1;
    for (int pause : new int[] {2, 4, 8, 16, 16}) {
      cluster.run(pause * LINK_TIMEOUT_NANOS);
      assertThat(cluster.invitations).isEqualTo(attempts);
      cluster.run(2 * LINK_TIMEOUT_NANOS);
      attempts++;
      assertThat(cluster.invitations).isEqualTo(attempts);
    }
  }

  private void diverge() {
    cluster.leader.setDiverged(true, cluster.nowNanos());
  }

  private void assertServesNothing() {
    assertThat(cluster.leader.isFenced()).isTrue();
    long version = cluster.leader.state().lastVersion();
    cluster.write(1, LATE, put("b"));
    assertThat(cluster.leader.state().lastVersion()).isEqualTo(version);
  }

  private void assertServes() {
    assertThat(cluster.leader.isFenced()).isFalse();
    cluster.write(1, LATE, put("b"));
    assertThat(cluster.shows("b")).isTrue();
  }
}
