package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.message.Holdings;
import io.quorate.core.message.Reply;
import io.quorate.core.message.Responder;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClusterIdGuardTest {

  private static final Leadership EARLIER = new Leadership(3, 33);

  private static final ClusterHeader FOREIGN =
      new ClusterHeader(new ClusterIdentity(7, 0, null, 0), 3, false, "", ClientAccess.UNSPECIFIED);

  private static final HeartbeatReply ACCEPTED =
      new HeartbeatReply(
          Reply.Verdict.ACCEPTED,
          Reply.Role.FOLLOWER,
          new Responder(new ProcessIdentity(2, 2), Holdings.through(EARLIER, 0), EARLIER, 0));

  private final NodeState state = new NodeState(1 << 20);

  private Node startFirstNode() {
    var members = new Membership(List.of("http://n0", "http://n1", "http://n2"), 0, 1, 0, 0);
    var settings =
        new NodeSettings(
            new ProcessIdentity(1, 1),
            members,
            0,
            true,
            () -> true,
            1,
            1_000,
            1_000,
            AvailabilitySettings.FIXED,
            new TestLimits().make(),
            Cores.WALL,
            () -> 99,
            "",
            ClientAccess.UNSPECIFIED);
    Node node = new Node(settings, state, new NoOpOutbox(), () -> {}, 0);
    node.start(0);
    node.tick(0);
    return node;
  }

  @Test
  void differentListIsRefusedUnlessItComesFromAMembershipChange() {
    var configured = new Membership(List.of("http://n1", "http://n0", "http://n3"), 1, 1, 0, 0);
    var changed =
        configured.with(new JointConfig(2, 0b111, 0b111, JointConfig.NO_NODE, JointConfig.NO_NODE));
    state.storeMembership(
        new Membership(List.of("http://n1", "http://n0", "http://n2"), 1, 1, 0, 0));
    var guard = startFirstNode().guard();
    state.enterEpoch(new EpochState(EARLIER, 0, false, false, List.of()));
    var sender = ClusterHeader.of(ClusterIdentity.NONE);

    assertThat(guard.checkMembership(sender, configured, 0)).contains("correct FOLLOWER_URLS");
    assertThat(guard.checkMembership(sender, changed, 0)).isNull();
  }

  @Test
  void responseOfAnotherClusterIsDropped() {
    Node node = startFirstNode();
    state.clusterIdentity().set(new ClusterIdentity(5, 0, null, 0));

    assertThat(node.guard().checkResponse(0, FOREIGN, ACCEPTED)).contains("belongs to cluster");
  }

  @Test
  void newClusterDoesNotAdoptTheIdOfADisconnectedNode() {
    Node node = startFirstNode();
    assertThat(node.guard().checkResponse(0, FOREIGN, ACCEPTED)).isNull();
    assertThat(state.clusterIdentity().preferred().id()).isEqualTo(7);

    node.peers().onRequestFailed(0, 1, 0);

    assertThat(state.clusterIdentity().preferred()).isEqualTo(ClusterIdentity.NONE);
  }
}
