package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.state.AvailabilitySettings;
import org.junit.jupiter.api.Test;

/** Which policy a leader issues, and when. The next leader inherits the latest one. */
final class QuorumPolicyTest extends StoryFixture {

  private QuorumPolicy policy() {
    return node("n0").state().policy();
  }

  private void startFiveNodes() throws ReflectiveOperationException {
    execute("choose automatic quorums", "start n0 n1 n2 n3 n4", "run 5000 ms");
    assertThat(policy().minimum()).isEqualTo(2);
  }

  @Test
  void newClusterWithOnlyAConfiguredMinimumChoosesItsDefault() throws ReflectiveOperationException {
    story.availability = new AvailabilitySettings(false, true, 0, Long.MAX_VALUE);
    execute("start n0 n1 n2");

    assertThat(policy().automaticDefault()).isTrue();
    assertThat(policy().mode()).isEqualTo(QuorumPolicy.Mode.FIXED);
  }

  @Test
  void smallQuorumLowersTheMinimumWithoutWaitingForATick() throws ReflectiveOperationException {
    startFiveNodes();

    execute("put a=1 w=1 at n0");

    assertThat(policy().minimum()).isOne();
  }

  @Test
  void lowMinimumIsNeverFixedOnTheWayToAHigherOne() throws ReflectiveOperationException {
    startFiveNodes();
    execute("put a=1 w=1 at n0", "run 200 ms", "minimum 2 at n0");

    for (int ticks = 0; policy().mode() != QuorumPolicy.Mode.FIXED && ticks < 100; ticks++) {
      execute("tick 20 ms", "deliver");
    }

    assertThat(policy().mode()).isEqualTo(QuorumPolicy.Mode.FIXED);
    assertThat(policy().minimum()).isEqualTo(2);
  }
}
