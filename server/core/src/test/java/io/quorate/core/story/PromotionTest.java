package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import org.junit.jupiter.api.Test;

/** Promotions that find a quorum, with and without force. */
final class PromotionTest extends StoryFixture {

  private boolean isUncleanAfterForcing() throws ReflectiveOperationException {
    execute("promote n1 by force", "run 3000 ms");
    assertThat(node("n1").role().isServing()).isTrue();
    return node("n1").state().epochState().unclean();
  }

  @Test
  void forcedEpochIsUncleanIfTheOldLeaderMayStillServeReads() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "run 500 ms", "cut n0 from n1 n2");
    assertThat(isUncleanAfterForcing()).isTrue();
  }

  @Test
  void forcedEpochIsCleanIfTheReadLeasesHaveExpired() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "crash n0", "run 3000 ms");
    assertThat(isUncleanAfterForcing()).isFalse();
  }

  @Test
  void forcedLeaderRunsAgainOnlyIfAFollowerIsOutsideItsEpoch() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "promote n0 by force", "run 3000 ms");
    assertThat(node("n0").state().votedFor().epoch()).isOne();

    execute("crash n2", "transfer leadership from n0 to n1", "run 3000 ms");
    assertThat(node("n1").state().votedFor().epoch()).isEqualTo(2);
    execute("promote n1 by force", "run 3000 ms");
    assertThat(node("n1").state().votedFor().epoch()).isGreaterThan(2);
  }

  @Test
  void promotionEndsWhenItsNodeVotesForALaterEpoch() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "crash n0", "run 3000 ms");
    execute("promote n1", "deliver n1", "deliver n2", "tick 20 ms", "delay n1");
    assertThat(node("n1").state().votedFor().epoch()).isEqualTo(2);

    execute("promote n2", "run 200 ms");

    assertThat(node("n1").state().votedFor().epoch()).isEqualTo(3);
    assertThat(node("n1").role().isCandidate()).isFalse();
  }

  @Test
  void newLeaderHoldsAWriteUntilItServes() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "crash n0", "run 3000 ms", "promote n1");
    for (int rounds = 0; rounds < 10 && !node("n1").role().isLeader(); rounds++) {
      execute("tick 20 ms", "deliver n1", "deliver n2");
    }
    assertThat(node("n1").role().isLeader()).isTrue();
    assertThat(node("n1").role().isServing()).isFalse();

    execute("put a=1 at n1", "run 500 ms");

    assertThat(node("n1").store().confirmed(Key.of("a"))).isNotNull();
  }
}
