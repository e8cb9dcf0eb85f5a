package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** When a forced promotion that finds a quorum marks its epoch as unclean. */
final class ForcedPromotionTest extends StoryFixture {

  private boolean isUncleanAfterForcing() throws ReflectiveOperationException {
    execute("promote n1 by force", "run 3000 ms");
    assertThat(node("n1").role().isServing()).isTrue();
    return node("n1").state().epochState().unclean();
  }

  @Test
  void epochIsUncleanIfTheOldLeaderMayStillServeReads() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "run 500 ms", "cut n0 from n1 n2");
    assertThat(isUncleanAfterForcing()).isTrue();
  }

  @Test
  void epochIsCleanIfTheReadLeasesHaveExpired() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "crash n0", "run 3000 ms");
    assertThat(isUncleanAfterForcing()).isFalse();
  }
}
