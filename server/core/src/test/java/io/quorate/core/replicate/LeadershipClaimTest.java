package io.quorate.core.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class LeadershipClaimTest {

  private final List<FollowerProgress> followers =
      Stream.of("f1:80", "f2:80", "f3:80").map(name -> new FollowerProgress(0, name, 1)).toList();
  private final LeadershipClaim claim = new LeadershipClaim(followers, 77, 2);

  private static Reply reply(long epoch, long lastVersion) {
    return new HeartbeatReply(
        Reply.Verdict.ACCEPTED,
        Reply.Role.FOLLOWER,
        new Responder(
            new ProcessIdentity(1, 2),
            Holdings.through(new Leadership(epoch, epoch), lastVersion),
            new Leadership(epoch, epoch),
            0));
  }

  @Test
  void claimWaitsForTheStartQuorum() {
    followers.get(0).lastReply = reply(0, 0);
    assertThat(claim.tryClaimEpoch()).isFalse();
    assertThat(claim.hasEpoch()).isFalse();
    assertThat(claim.leadership()).isEqualTo(Leadership.NONE);
    assertThat(claim.servingState().describe())
        .contains("1 of the 2 followers needed to lead have responded");
    followers.get(2).lastReply = reply(0, 0);
    assertThat(claim.tryClaimEpoch()).isTrue();
    assertThat(claim.leadership()).isEqualTo(new Leadership(1, 77));
  }

  @Test
  void newEpochIsAboveAllReportedOnes() {
    followers.get(0).lastReply = reply(4, 0);
    followers.get(1).lastReply = reply(9, 0);
    assertThat(claim.tryClaimEpoch()).isTrue();
    assertThat(claim.leadership().epoch()).isEqualTo(10);
    assertThat(followers.get(0).lastReply).isNull();
  }

  @Test
  void claimFailsWhileAFollowerHoldsDataAndNamesIt() {
    followers.get(0).lastReply = reply(0, 0);
    followers.get(1).lastReply = reply(5, 12);
    followers.get(2).lastReply = reply(0, 0);
    assertThat(claim.tryClaimEpoch()).isFalse();
    assertThat(claim.servingState().describe()).contains("f2:80 holds mutations through 5.12");
    followers.get(1).lastReply = reply(0, 0);
    assertThat(claim.tryClaimEpoch()).isTrue();
  }

  @Test
  void claimNeedsAReplyOnlyIfThereAreFollowers() {
    LeadershipClaim eager = new LeadershipClaim(followers, 1, 0);
    assertThat(eager.tryClaimEpoch()).isFalse();
    followers.get(1).lastReply = reply(0, 0);
    assertThat(eager.tryClaimEpoch()).isTrue();
    assertThat(new LeadershipClaim(List.of(), 1, 3).tryClaimEpoch()).isTrue();
  }
}
