package io.quorate.core.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.FollowerState;
import org.junit.jupiter.api.Test;

final class FallingBehindTest {

  private final ScriptedCluster cluster =
      new ScriptedCluster(2, new TestLimits().backlogBytes(200).window(1_000, 1));

  private FollowerState stateOfFirst() {
    return Cores.leaderOf(cluster.leader).followers().views(cluster.nowNanos()).get(0).state();
  }

  /** Writes wait for a streaming follower, but not for one that needs a snapshot first. */
  @Test
  void followerNoLongerStreamsOnceItsWritesHaveLeftTheBacklog() {
    assertThat(stateOfFirst()).isEqualTo(FollowerState.STREAMING);
    cluster.delayAppendsTo(0);
    for (int i = 0; i < 50; i++) {
      cluster.write(1, ScriptedCluster.LATE, ScriptedCluster.put("k" + i));
    }
    cluster.resumeAppendsTo(0);
    assertThat(stateOfFirst()).isEqualTo(FollowerState.CATCHING_UP);
  }
}
