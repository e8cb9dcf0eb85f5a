package io.quorate.core.data;

import static io.quorate.core.data.JointConfig.NO_NODE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The steps by which nodes are added, removed and replaced. */
final class MembershipTest {

  private static final String A = "http://a:1";
  private static final String B = "http://b:1";
  private static final String C = "http://c:1";
  private static final String D = "http://d:1";

  private static final int MAX_NODES = Long.SIZE;

  /** The nodes a, b and c, of which c is this one. */
  private static final Membership THREE = new Membership(List.of(A, B, C), 2, 2, 5, 9);

  private static Membership cluster(int nodes, int writeQuorum) {
    List<String> urls = IntStream.range(0, nodes).mapToObj(node -> "http://n" + node).toList();
    return new Membership(urls, 0, writeQuorum, 0, 0);
  }

  private static Membership withAddedVoter(Membership members) {
    return members.withLearner(D, NO_NODE).withLearnerPromoted();
  }

  @Test
  void allNodesOfANewClusterAreVoters() {
    assertThat(THREE.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, NO_NODE, NO_NODE));
    assertThat(THREE.config().size()).isEqualTo(3);
    assertThat(THREE.config().isChanging()).isFalse();
    assertThat(THREE.isVoter()).isTrue();
    assertThat(THREE.isRemoved()).isFalse();
  }

  @Test
  void learnerIsLastAndIsNoVoter() {
    Membership withLearner = THREE.withLearner(D, NO_NODE);
    assertThat(withLearner.urls()).containsExactly(A, B, C, D);
    assertThat(withLearner.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, 3, NO_NODE));
    assertThat(withLearner.config().isSettled()).isTrue();
    assertThat(withLearner.config().isChanging()).isTrue();
    assertThat(withLearner.seenBy(D).isVoter()).isFalse();
    assertThat(withLearner.seenBy(D).isRemoved()).isFalse();
    assertThat(withLearner.writeQuorum()).isEqualTo(2);
    assertThat(withLearner.hasSameNodes(THREE)).isFalse();
    assertThat(withLearner.hasSameNodes(withLearner.atEpoch(8))).isTrue();
  }

  @Test
  void nodeIsJoiningUntilTheChangeIsSettled() {
    assertThat(THREE.withLearner(D, NO_NODE).seenBy(D).isJoining()).isTrue();
    assertThat(withAddedVoter(THREE).seenBy(D).isJoining()).isTrue();
    assertThat(withAddedVoter(THREE).leaveJoint().seenBy(D).isJoining()).isFalse();
    assertThat(withAddedVoter(THREE).isJoining()).isFalse();
  }

  @Test
  void learnerBecomesAVoterInTheNextStep() {
    Membership promoted = withAddedVoter(THREE);
    assertThat(promoted.urls()).containsExactly(A, B, C, D);
    assertThat(promoted.config()).isEqualTo(new JointConfig(0, 0b1111, 0b0111, NO_NODE, NO_NODE));
    assertThat(promoted.config().isSettled()).isFalse();
    assertThat(promoted.config().isChanging()).isTrue();
    assertThat(promoted.leaveJoint().config())
        .isEqualTo(new JointConfig(0, 0b1111, 0b1111, NO_NODE, NO_NODE));
    assertThat(promoted.leaveJoint().config().isChanging()).isFalse();
  }

  @Test
  void replacedNodeIsRemovedWhenTheLearnerBecomesAVoter() {
    Membership withLearner = THREE.withLearner(D, 1);
    assertThat(withLearner.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, 3, 1));
    assertThat(withLearner.find(B)).isEqualTo(1);

    Membership replaced = withLearner.withLearnerPromoted();
    assertThat(replaced.urls()).containsExactly(A, C, D, B);
    assertThat(replaced.self()).isEqualTo(1);
    assertThat(replaced.config()).isEqualTo(new JointConfig(0, 0b0111, 0b1011, NO_NODE, NO_NODE));
    assertThat(replaced.leaveJoint().withoutRemoved())
        .isEqualTo(new Membership(List.of(A, C, D), 1, 2, 5, 9));
  }

  @Test
  void nodeSeesItsRemovalOnceTheChangeIsSettled() {
    Membership without = THREE.without(0);
    assertThat(without.urls()).containsExactly(B, C, A);
    assertThat(without.self()).isEqualTo(1);
    assertThat(without.config()).isEqualTo(new JointConfig(0, 0b011, 0b111, NO_NODE, NO_NODE));
    assertThat(without.seenBy(A).self()).as("still an outgoing voter").isEqualTo(2);
    assertThat(without.seenBy(A).isVoter()).isFalse();
    assertThat(without.withoutRemoved()).isEqualTo(without);

    Membership settled = without.leaveJoint();
    assertThat(settled.urls()).contains(A);
    assertThat(settled.seenBy(A).isRemoved()).isTrue();
    assertThat(settled.seenBy(A).others()).containsExactly(B, C, A);
    assertThat(settled.withoutRemoved()).isEqualTo(new Membership(List.of(B, C), 1, 1, 5, 9));
  }

  @Test
  void removedNodeIsDroppedInTheNextStep() {
    Membership gone = THREE.without(0).leaveJoint();
    assertThat(gone.withLearner(D, 0).urls()).containsExactly(B, C, D);
    assertThat(gone.withLearner(D, 0).config()).isEqualTo(new JointConfig(0, 0b11, 0b11, 2, 0));
    assertThat(gone.without(0).urls()).containsExactly(C, B);
  }

  @Test
  void learnerIsRemovedInOneStep() {
    Membership withLearner = THREE.withLearner(D, 1);
    Membership cancelled = withLearner.without(3);
    assertThat(cancelled.config()).isEqualTo(THREE.config());
    assertThat(cancelled.seenBy(D).isRemoved()).isTrue();
    assertThat(cancelled.withoutRemoved()).isEqualTo(THREE);
  }

  @Test
  void eachNodeSeesItsOwnIndex() {
    assertThat(THREE.seenBy(A).self()).isZero();
    assertThat(THREE.seenBy("https://b:1").self()).isEqualTo(1);
    assertThat(THREE.seenBy(1).others()).containsExactly(A, C);
    assertThat(THREE.seenBy(D).isRemoved()).as("not a member").isTrue();
    assertThat(THREE.seenBy(A).config()).isEqualTo(THREE.config());
  }

  @Test
  void followersAreNumberedWithoutThisNode() {
    Membership middle = THREE.seenBy(1);
    assertThat(middle.nodeOf(0)).isZero();
    assertThat(middle.nodeOf(1)).isEqualTo(2);
    assertThat(middle.followerOf(0)).isZero();
    assertThat(middle.followerOf(2)).isEqualTo(1);
    Membership removed = THREE.seenBy(NO_NODE);
    assertThat(removed.nodeOf(1)).isEqualTo(1);
    assertThat(removed.followerOf(2)).isEqualTo(2);
  }

  @ParameterizedTest
  @CsvSource({
    "http://a:1, http://a:1, true",
    "http://a:1, https://a:1, true",
    "http://a:1, http://a:2, false",
    "http://a:1, http://b:1, false",
    "http://a, http://a:80, true",
    "http://a:80, http://a, true",
    "http://a, https://a:80, true",
    "https://a, https://a:443, true",
    "https://a, http://a:443, true",
    "http://a, https://a, false",
    "http://a:1, http://A:1, true",
    "http://a:1, http://a.:1, true",
    "http://[::1], http://[::1]:80, true",
  })
  void nodeIsFoundByHostAndPort(String known, String lookedUp, boolean found) {
    Membership members = new Membership(List.of("http://first:7", known), 0, 1, 0, 0);
    assertThat(members.find(lookedUp)).isEqualTo(found ? 1 : NO_NODE);
    assertThat(members.seenBy(lookedUp).isRemoved()).isNotEqualTo(found);
  }

  @Test
  void outgoingNodesAreNotFound() {
    assertThat(THREE.withLearner(D, NO_NODE).find(D)).isEqualTo(3);
    assertThat(THREE.without(0).find(A)).isEqualTo(NO_NODE);
    assertThat(THREE.without(0).find(B)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "5, 3, 2", // a majority
    "5, 4, 3", // all
    "5, 1, 1", "5, 0, 0", "4, 2, 2", // a majority
    "3, 2, 1", "2, 1, 0",
  })
  void quorumFitsTheRemainingFollowers(int nodes, int quorum, int afterwards) {
    assertThat(cluster(nodes, quorum).without(1).writeQuorum()).isEqualTo(afterwards);
  }

  @ParameterizedTest
  @CsvSource({
    "2, 1, 1", // one of one
    "3, 2, 2", // a majority
    "3, 0, 0", "4, 2, 3", // a majority
    "4, 3, 3", // all before
    "4, 1, 1",
  })
  void majorityQuorumStaysAMajorityWhenANodeIsAdded(int nodes, int quorum, int afterwards) {
    assertThat(withAddedVoter(cluster(nodes, quorum)).writeQuorum()).isEqualTo(afterwards);
  }

  @Test
  void quorumOfALargerClusterIsCappedAtTheVotingFollowers() {
    Membership other = new Membership(List.of(A), 0, 7, 11, 13);
    assertThat(THREE.withLearner(D, NO_NODE).withSettingsOf(other))
        .isEqualTo(
            new Membership(
                List.of(A, B, C, D),
                2,
                2,
                11,
                13,
                new JointConfig(0, 7, 7, 3, -1),
                QuorumPolicy.NONE,
                Zoning.NONE));
  }

  @Test
  void lastNodeOfAFullClusterIsRemovedAndAnotherAdded() {
    Membership full = cluster(MAX_NODES, MAX_NODES - 1);
    assertThat(full.config()).isEqualTo(new JointConfig(0, -1, -1, NO_NODE, NO_NODE));
    assertThat(full.config().size()).isEqualTo(MAX_NODES);
    assertThat(JointConfig.contains(full.config().incoming(), MAX_NODES - 1)).isTrue();
    assertThat(full.find("http://n63")).isEqualTo(MAX_NODES - 1);

    Membership without = full.without(MAX_NODES - 1);
    assertThat(without.config())
        .isEqualTo(new JointConfig(0, Long.MAX_VALUE, -1, NO_NODE, NO_NODE));
    assertThat(without.writeQuorum()).isEqualTo(MAX_NODES - 2);
    assertThat(without.leaveJoint().seenBy(MAX_NODES - 1).isRemoved()).isTrue();

    Membership withLearner = without.leaveJoint().withLearner(D, NO_NODE);
    assertThat(withLearner.find(D)).isEqualTo(MAX_NODES - 1);
    assertThat(withLearner.config().learner()).isEqualTo(MAX_NODES - 1);
    assertThat(withLearner.withLearnerPromoted().config())
        .isEqualTo(new JointConfig(0, -1, Long.MAX_VALUE, NO_NODE, NO_NODE));
  }

  @Test
  void nobodyIsInNoSetOfNodes() {
    assertThat(JointConfig.contains(-1, NO_NODE)).isFalse();
    assertThat(THREE.config().isVoterOrLearner(NO_NODE)).isFalse();
    assertThat(THREE.seenBy(NO_NODE).isVoter()).isFalse();
  }

  @Test
  void settingTheEpochKeepsTheVoters() {
    assertThat(THREE.withLearner(D, 1).atEpoch(8).config())
        .isEqualTo(new JointConfig(8, 0b111, 0b111, 3, 1));
    assertThat(THREE.atEpoch(8).without(1).config().epoch()).isEqualTo(8);
  }
}
