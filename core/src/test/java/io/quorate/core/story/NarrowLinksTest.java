package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.replicate.TransferTargets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A leader in the preferred zone steps down for its narrow links, and catches up in a lull. */
final class NarrowLinksTest extends StoryFixture {

  private String successor = "";

  @BeforeEach
  void stepDownAndCatchUp() throws ReflectiveOperationException {
    execute("enable elections", "label n0=a n1=b n2=c", "start n0 n1 n2", "prefer a at n0");
    execute("run 4000 ms");
    story.hasNarrowLinks = "n0"::equals;
    execute("put a=1 at n0", "run 8000 ms");
    assertThat(node("n0").role().isLeader()).isFalse();
    successor = node("n1").role().isLeader() ? "n1" : "n2";
    assertThat(targets().isClose(0, story.nowNanos())).isTrue();
  }

  @Test
  void leadershipDoesNotReturnByItself() throws ReflectiveOperationException {
    execute("run 30000 ms");
    assertThat(node("n0").role().isLeader()).isFalse();
  }

  @Test
  void handoverPrefersAnotherFollower() {
    assertThat(targets().best(story.nowNanos())).isEqualTo(1);
  }

  @Test
  void nodeIsPreferredOnceItHasLedAgain() throws ReflectiveOperationException {
    story.hasNarrowLinks = name -> false;
    execute("transfer leadership from " + successor + " to n0", "run 2000 ms");
    assertThat(node("n0").role().isLeader()).isTrue();

    execute("transfer leadership from n0 to n1", "run 2000 ms");
    assertThat(node("n1").role().isLeader()).isTrue();
    execute("run 30000 ms");
    assertThat(node("n0").role().isLeader()).isTrue();
  }

  private TransferTargets targets() {
    return Cores.leaderOf(node(successor)).targets();
  }
}
