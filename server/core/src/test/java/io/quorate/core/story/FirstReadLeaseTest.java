package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.Node;
import io.quorate.core.leader.Leader;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Confirmed reads at a leader that serves before a refilled follower has given a read lease. */
final class FirstReadLeaseTest {

  private static final long MILLI = 1_000_000;

  private final Story story = new Story();

  @ParameterizedTest
  @ValueSource(ints = {0, 10_000})
  void readWaitsForTheReadLeaseOfARefilledFollower(int followerLateMillis)
      throws ReflectiveOperationException {
    forceAPromotion(followerLateMillis);

    List<Boolean> read = read();
    assertThat(read).isEmpty();
    story.execute("run 400 ms");

    assertThat(read).containsExactly(true);
  }

  @Test
  void readGivesUpIfThatFollowerFallsSilent() throws ReflectiveOperationException {
    forceAPromotion(0);
    story.execute("cut n2 from n0");

    List<Boolean> read = read();
    assertThat(read).isEmpty();
    story.execute("run " + leader().settings().readLeaseNanos() / MILLI + " ms");

    assertThat(read).containsExactly(false);
    assertThat(read()).containsExactly(false);
  }

  /** Returns as soon as n2 serves, with the refilled n0 as its only follower. */
  private void forceAPromotion(int followerLateMillis) throws ReflectiveOperationException {
    story.execute("start n0 n1 n2");
    story.execute("wipe n0");
    story.execute("wipe n1");
    story.execute("promote n2 by force");
    story.execute("run " + followerLateMillis + " ms");
    story.execute("restart n0");
    for (int step = 0; step < 1000 && !node().servingState().isServing(); step++) {
      story.execute("run 20 ms");
    }
    assertThat(node().servingState().isServing()).isTrue();
    assertThat(leader().contact().holdsReadLease(story.nowNanos())).isFalse();
  }

  private Node node() {
    return story.node("n2").node();
  }

  private Leader leader() {
    return Cores.leaderOf(node());
  }

  private List<Boolean> read() {
    List<Boolean> outcomes = new ArrayList<>();
    long now = story.nowNanos();
    node().clients().awaitReadLease(now + 60_000 * MILLI, 0, outcomes::add, now);
    return outcomes;
  }
}
