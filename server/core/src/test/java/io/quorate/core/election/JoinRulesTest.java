package io.quorate.core.election;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.state.NodeState;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which nodes may join a cluster. */
final class JoinRulesTest {

  private static final Leadership OWN = new Leadership(5, 55);
  private static final Leadership ANCESTOR = new Leadership(4, 44);
  private static final Leadership UNKNOWN = new Leadership(1, 11);
  private static final Membership MEMBERS =
      new Membership(List.of("http://a", "http://b", "http://c"), 0, 1, 0, 0);

  private final NodeState state = new NodeState(1 << 20);

  @BeforeEach
  void enterEpoch() {
    var ancestors = List.of(new EpochState.Ancestor(ANCESTOR, 3));
    state.enterEpoch(new EpochState(OWN, 3, true, false, ancestors));
    state.storeMembership(MEMBERS);
  }

  private static HeartbeatReply reply(Leadership entered) {
    return Cores.accepted(new ProcessIdentity(7, 7), entered, entered, 0);
  }

  private @Nullable String rejection(HeartbeatReply reply) {
    return JoinRules.rejection(reply, state, false);
  }

  @Test
  void nodeWithDataJoinsOnlyIfTheDataIsThisClustersOrExpendable() {
    assertThat(rejection(reply(Leadership.NONE))).isNull();
    assertThat(rejection(reply(ANCESTOR))).isNull();
    assertThat(rejection(reply(UNKNOWN).with(new HeartbeatReply.News.ForProber(true, null))))
        .isNull();
    assertThat(rejection(reply(UNKNOWN))).contains("holds data of another cluster");
  }
}
