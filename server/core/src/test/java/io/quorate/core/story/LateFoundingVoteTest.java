package io.quorate.core.story;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Node;
import io.quorate.core.data.Leadership;
import io.quorate.core.message.VoteRequest;
import org.junit.jupiter.api.Test;

/** A node loses its disk before a cluster's first write, and then gets the founder's request. */
final class LateFoundingVoteTest {

  /** That of the nodes of a story. */
  private static final long READ_LEASE_NANOS = 1_000_000_000;

  @Test
  void wipedNodeStillWaitsUntilItsForgottenVotesHaveExpired() throws ReflectiveOperationException {
    Story story = new Story();
    story.execute("start n0 n1 n2");
    Leadership first = story.node("n0").node().state().votedFor();
    story.execute("wipe n1");
    story.execute("restart n1");
    Node wiped = story.node("n1").node();
    var late = new VoteRequest(first, Leadership.NONE, /* force= */ false, 1, READ_LEASE_NANOS, 0);
    wiped.peers().onVoteRequest(late, vote -> {}, story.nowNanos());
    assertThat(wiped.state().votedFor()).isEqualTo(first);

    story.execute("run 400 ms");
    assertThat(wiped.state().isUninitialised()).isTrue();

    story.execute("run 1500 ms");
    assertThat(wiped.state().epochState().leadership()).isEqualTo(first);
  }
}
