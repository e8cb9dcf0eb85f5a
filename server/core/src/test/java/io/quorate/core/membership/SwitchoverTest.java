package io.quorate.core.membership;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.state.TestLimits;
import io.quorate.core.view.ClusterChangeOutcome;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** When a switchover to a follower that is behind holds writes. */
final class SwitchoverTest {

  private final ScriptedCluster cluster = new ScriptedCluster(2, new TestLimits());
  private final List<ClusterChangeOutcome> outcomes = new ArrayList<>();

  @Test
  void writesGoOnIfAnotherFollowerKeepsUp() {
    fallBehind(0);
    switchOver(LATE);

    cluster.write(1, LATE, put("b"));

    assertThat(cluster.shows("b")).isTrue();
  }

  @Test
  void writesAreHeldForTheWholeCatchUpIfAllFollowersLag() {
    fallBehind(0, 1);
    long version = cluster.leader.state().lastVersion();
    switchOver(LATE);

    cluster.write(1, LATE, put("b"));
    cluster.resumeAppendsTo(1);
    cluster.run(3 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.leader.state().lastVersion()).isEqualTo(version);
    assertThat(cluster.invitations).isZero();

    cluster.resumeAppendsTo(0);
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isOne();
  }

  @Test
  void timeoutSaysWhatToDoIfAllFollowersLag() {
    fallBehind(0, 1);
    switchOver(cluster.nowNanos() + LINK_TIMEOUT_NANOS);

    cluster.run(LINK_TIMEOUT_NANOS);

    assertThat(outcomes).singleElement().asString().contains("try a longer timeout");
  }

  private void fallBehind(int... followers) {
    for (int follower : followers) {
      cluster.delayAppendsTo(follower);
    }
    cluster.write(1, LATE, put("a"));
    cluster.run(3 * LINK_TIMEOUT_NANOS);
  }

  private void switchOver(long deadlineNanos) {
    cluster.leader.operator().switchOver(0, deadlineNanos, outcomes::add, cluster.nowNanos());
  }
}
