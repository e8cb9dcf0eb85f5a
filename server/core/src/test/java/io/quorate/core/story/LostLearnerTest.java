package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.state.NodeState;
import org.junit.jupiter.api.Test;

/**
 * A learner catches up after the operator's request has timed out, and is lost in its promotion.
 */
final class LostLearnerTest {

  private static final int MAX_ROUNDS = 200;

  private final Story story = new Story();

  @Test
  void leaderStopsHoldingWritesForTheLearner() throws ReflectiveOperationException {
    story.execute("start n0 n1 n2");
    story.execute("provision n3");
    story.execute("add n3 at n0");
    story.execute("run 300 ms");
    story.execute("cut n3 from n0");
    story.execute("run 11000 ms");
    story.execute("heal");
    int rounds = 0;
    while (isAppendedAtOnce()) {
      assertThat(++rounds).as("rounds until writes are held").isLessThan(MAX_ROUNDS);
      // The replies are always one write behind.
      for (String follower : new String[] {"n1", "n2", "n3"}) {
        story.execute("deliver " + follower);
      }
      story.execute("tick 20 ms");
      story.execute("deliver n0");
    }

    story.execute("cut n3 from n0");
    story.execute("run 3000 ms");

    assertThat(isAppendedAtOnce()).isTrue();
  }

  private boolean isAppendedAtOnce() throws ReflectiveOperationException {
    NodeState leader = story.node("n0").node().state();
    long before = leader.lastVersion();
    story.execute("put a=1 w=1 at n0");
    return leader.lastVersion() > before;
  }
}
