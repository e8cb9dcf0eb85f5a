package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.quorum.MinimumQuorum;
import org.junit.jupiter.api.Test;

/** A leader between the request for a higher minimum write quorum and the policy that has it. */
final class MinimumRaiseTest {

  @Test
  void higherMinimumAppliesToWritesBeforeItsPolicyIsIssued() throws ReflectiveOperationException {
    Story story = new Story();
    story.execute("start n0 n1 n2 n3 n4");
    story.execute("minimum 2 at n0");
    Node leader = story.node("n0").node();
    MinimumQuorum minimum = Cores.leaderOf(leader).minimum();
    while (minimum.enforced() == 1) {
      story.execute("tick 20 ms");
      story.execute("deliver n0");
      for (int follower = 1; follower <= 4 && minimum.enforced() == 1; follower++) {
        story.execute("deliver n" + follower);
      }
    }
    assertThat(leader.state().policy().minimum()).isOne();
  }

  /** A reader may still hold a read lease that only one follower has given. */
  @Test
  void higherMinimumIsIssuedOnlyOnceMoreFollowersOutlastTheEarlierReadLease()
      throws ReflectiveOperationException {
    Story story = new Story();
    story.execute("start n0 n1 n2 n3 n4");
    Node leader = story.node("n0").node();
    story.execute("minimum 2 at n0");
    story.execute("tick 100 ms");
    story.execute("deliver n0");
    story.execute("deliver n1");
    story.execute("tick 100 ms");
    exchangeWithFirstFollower(story);
    story.execute("deliver n2"); // its reply is one heartbeat older than that of n1

    for (int tick = 0; tick < 5; tick++) {
      story.execute("tick 20 ms");
      exchangeWithFirstFollower(story);
    }
    assertThat(Cores.leaderOf(leader).minimum().enforced()).isEqualTo(2);
    assertThat(leader.state().policy().minimum()).isOne();

    story.execute("run 200 ms");
    assertThat(leader.state().policy().minimum()).isEqualTo(2);
  }

  private static void exchangeWithFirstFollower(Story story) throws ReflectiveOperationException {
    story.execute("deliver n0 to n1");
    story.execute("deliver n1");
  }
}
