package io.quorate.core.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.HeartbeatOutbox;
import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.MembershipChangeRequest;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.follower.Follower;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which membership changes are rejected, and with which message. */
final class MembershipRulesTest {

  private static final MembershipRules RULES = new MembershipRules(true, 1);
  private static final String NEW = "http://new:8080";

  private long nowNanos;

  private static Membership cluster(int nodes) {
    return new Membership(
        IntStream.range(0, nodes).mapToObj(node -> "http://n" + node).toList(), 0, 1, 0, 0);
  }

  /** A leader that reaches only its first {@code reached} followers. */
  private Leader leader(int nodes, int reached) {
    HeartbeatOutbox outbox = new HeartbeatOutbox();
    LeaderLimits limits =
        new TestLimits().linkTimeoutNanos(1_000_000_000).heartbeatNanos(1, 1).make();
    Leader leader =
        Cores.leaderRole(
            new ProcessIdentity(99, 99), cluster(nodes).others(), reached, limits, outbox);
    List<Follower> followers =
        IntStream.range(0, reached)
            .mapToObj(follower -> new ProcessIdentity(follower, 7))
            .map(process -> new Follower(process, new NodeState(1), 1, 0, 0, 0))
            .toList();
    for (int round = 0; round < 6; round++) {
      leader.tick(nowNanos++);
      outbox.deliver(leader, followers, nowNanos);
    }
    assertThat(leader.servingState().isServing()).isTrue();
    return leader;
  }

  private @Nullable String rejection(
      @Nullable String added, @Nullable String removed, Membership members) {
    int nodes = members.config().size();
    return RULES.rejection(
        new MembershipChangeRequest(added, removed), members, leader(nodes, nodes - 1), nowNanos);
  }

  @Test
  void nodeCanBeAddedRemovedOrReplaced() {
    assertThat(rejection(NEW, null, cluster(3))).isNull();
    assertThat(rejection(null, "http://n2", cluster(3))).isNull();
    assertThat(rejection(NEW, "http://n2", cluster(3))).isNull();
  }

  @Test
  void singleNodeClusterCannotGrow() {
    assertThat(rejection(NEW, null, cluster(1)))
        .startsWith("a single-node cluster cannot change its membership");
  }

  @Test
  void inMemoryClusterCannotChangeItsMembership() {
    MembershipRules inMemory = new MembershipRules(false, 1);
    Leader leader = leader(3, 2);
    for (MembershipChangeRequest request :
        List.of(
            new MembershipChangeRequest(NEW, null),
            new MembershipChangeRequest(null, "http://n1"))) {
      assertThat(inMemory.rejection(request, cluster(3), leader, nowNanos))
          .isEqualTo("membership changes are not possible with DATA_DIR=none");
    }
  }

  @Test
  void onlyChangeAllowedWithALearnerIsItsRemoval() {
    Membership withLearner = cluster(3).withLearner(NEW, JointConfig.NO_NODE);
    String inProgress = "another membership change is under way: new:8080 has not caught up yet";
    assertThat(rejection("http://newer", null, withLearner)).isEqualTo(inProgress);
    assertThat(rejection(NEW, null, withLearner)).isEqualTo(inProgress);
    assertThat(rejection(null, "http://n1", withLearner)).isEqualTo(inProgress);
    assertThat(rejection("http://newer", NEW, withLearner)).isEqualTo(inProgress);
    assertThat(rejection(null, NEW, withLearner)).isNull();
  }

  @Test
  void unknownNodeCannotBeRemoved() {
    String notAMember = "no node of this cluster is at http://n7";
    assertThat(rejection(null, "http://n7", cluster(3))).isEqualTo(notAMember);
    assertThat(rejection(NEW, "http://n7", cluster(3))).isEqualTo(notAMember);
  }

  @Test
  void memberCannotBeAddedAgain() {
    assertThat(rejection("http://n1:80", null, cluster(3)))
        .isEqualTo("http://n1:80 is in this cluster already");
    assertThat(rejection("http://n1", "http://n1", cluster(3)))
        .isEqualTo("http://n1 is in this cluster already");
  }

  @Test
  void leaderDoesNotRemoveItself() {
    String leads = "this node leads: move the leadership first";
    assertThat(rejection(null, "http://n0", cluster(3))).isEqualTo(leads);
    assertThat(rejection(NEW, "http://n0", cluster(3))).isEqualTo(leads);
  }

  @Test
  void clusterHasAtMostSixtyFourNodes() {
    assertThat(rejection(NEW, null, cluster(63))).isNull();
    assertThat(rejection(NEW, null, cluster(64)))
        .isEqualTo("the leader has 63 followers, which is the limit");
  }

  @Test
  void removalLeavesEnoughFollowersForTheMinWriteQuorum() {
    MembershipRules two = new MembershipRules(true, 2);
    MembershipChangeRequest request = new MembershipChangeRequest(null, "http://n1");
    assertThat(two.rejection(request, cluster(3), leader(3, 2), nowNanos))
        .isEqualTo(
            "1 follower would be left, and the minimum write quorum (MIN_WRITE_QUORUM) is 2");
    assertThat(two.rejection(request, cluster(4), leader(4, 3), nowNanos)).isNull();
  }

  @ParameterizedTest
  @CsvSource({
    "5, 3, true", // an election needs 4 of 5 nodes, and 4 are reachable
    "5, 2, false",
    "4, 2, true",
    "4, 1, false",
    "3, 1, true",
  })
  void changeNeedsEnoughNodesToElectALeader(int nodes, int reached, boolean possible) {
    Leader leader = leader(nodes, reached);
    Membership members = cluster(nodes);
    String lost = "http://n" + (nodes - 1);
    String tooFew = "too few nodes can be reached to elect a leader: it takes 1 more";
    assertThat(RULES.rejection(new MembershipChangeRequest(null, lost), members, leader, nowNanos))
        .isEqualTo(possible ? null : tooFew);
    assertThat(RULES.rejection(new MembershipChangeRequest(NEW, lost), members, leader, nowNanos))
        .isEqualTo(possible ? null : tooFew);
    assertThat(RULES.rejection(new MembershipChangeRequest(NEW, null), members, leader, nowNanos))
        .isEqualTo(possible ? null : tooFew);
    Membership withLearner = members.withLearner(NEW, JointConfig.NO_NODE);
    assertThat(
            RULES.rejection(new MembershipChangeRequest(null, NEW), withLearner, leader, nowNanos))
        .as("removing the learner")
        .isEqualTo(possible ? null : tooFew);
  }

  @Test
  void removalNeedsAReachableQuorumOfTheRemainingNodes() {
    MembershipChangeRequest reached = new MembershipChangeRequest(null, "http://n1");
    assertThat(RULES.rejection(reached, cluster(3), leader(3, 1), nowNanos))
        .isEqualTo("too few nodes can be reached to elect a leader: it takes 1 more");
  }
}
