package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.Probe;
import org.junit.jupiter.api.Test;

/** What a leader that hears no follower replies to a pre-vote request that still reaches it. */
final class CutOffLeaderTest extends StoryFixture {

  private static final long READ_LEASE_NANOS = 1_000_000_000;

  private boolean claimsToLead() throws ReflectiveOperationException {
    execute("start n0 n1 n2", "cut n0 from n1 n2", "run 3000 ms");
    assertThat(node("n0").role().isLeader()).isTrue();
    return Cores.send(
            node("n0"), new Probe(new SharedSettings(1, READ_LEASE_NANOS)), story.nowNanos())
        .leading();
  }

  @Test
  void leaderDoesNotEndThePreVoteWithAutomaticFailover() throws ReflectiveOperationException {
    execute("enable elections");
    assertThat(claimsToLead()).isFalse();
  }

  @Test
  void leaderStillClaimsToLeadWithManualFailover() throws ReflectiveOperationException {
    assertThat(claimsToLead()).isTrue();
  }
}
