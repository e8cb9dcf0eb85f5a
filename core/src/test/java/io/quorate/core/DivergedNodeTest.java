package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whom a leader chooses as its successor once data is known to differ. */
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
    cluster.run(2 * ScriptedCluster.LINK_TIMEOUT_NANOS);
    cluster.leader.state().setDiverged(true);
    cluster.run(ScriptedCluster.LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isZero();

    cluster.revive(0);
    cluster.revive(1);
    cluster.run(ScriptedCluster.LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isOne();
  }
}
