package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower whose leader stops sending heartbeats. */
final class SilentLeaderTest extends StoryFixture {

  private static final long MILLI = 1_000_000;

  @BeforeEach
  void start() throws ReflectiveOperationException {
    execute("enable elections", "choose automatic quorums", "start n0 n1 n2", "run 2000 ms");
  }

  @Test
  void idleFollowerNeedsNoTickUntilItsElectionTimeout() throws ReflectiveOperationException {
    execute("crash n0");
    long idleMillis = node("n1").idleNanos(story.nowNanos()) / MILLI;

    execute("tick " + idleMillis + " ms");
    assertThat(node("n1").role().isCandidate()).isFalse();
    execute("tick 2 ms");
    assertThat(node("n1").role().isCandidate()).isTrue();
  }

  @Test
  void followerReportsThatItWantsToLeadOnceItHasLostItsLeader()
      throws ReflectiveOperationException {
    assertThat(node("n1").view().wantsToLead()).isFalse();

    execute("crash n0", "crash n2", "run 3000 ms");

    assertThat(node("n1").view().wantsToLead()).isTrue();
  }
}
