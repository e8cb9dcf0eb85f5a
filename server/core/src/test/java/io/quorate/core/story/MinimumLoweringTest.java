package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.quorum.MinimumQuorum;
import org.junit.jupiter.api.Test;

final class MinimumLoweringTest {

  /** The leader is a part of the majority that keeps a policy through every election. */
  @Test
  void lowerMinimumAppliesOnlyOnceTheLeaderHasPersistedIt() throws ReflectiveOperationException {
    Story story = new Story();
    story.execute("choose automatic quorums");
    story.execute("start n0 n1 n2 n3 n4");
    MinimumQuorum minimum = Cores.leaderOf(story.node("n0").node()).minimum();

    story.execute("stall the disk of n0");
    story.execute("put a=1 w=1 at n0");
    story.execute("run 300 ms");
    assertThat(minimum.enforced()).isEqualTo(2);

    story.execute("repair the disk of n0");
    story.execute("run 100 ms");
    assertThat(minimum.enforced()).isOne();
  }
}
