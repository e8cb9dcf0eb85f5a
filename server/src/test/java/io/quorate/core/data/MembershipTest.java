package io.quorate.core.data;

import static io.quorate.core.data.JointConfig.NOBODY;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the nodes of a cluster come and go, one step after the other. */
final class MembershipTest {

  private static final String A = "http://a:1";
  private static final String B = "http://b:1";
  private static final String C = "http://c:1";
  private static final String D = "http://d:1";

  private static final int MOST = Long.SIZE;

  /** The nodes a, b and c, of which c is this one. */
  private static final Membership THREE = new Membership(List.of(A, B, C), 2, 2, 5, 9);

  private static Membership cluster(int nodes, int writeQuorum) {
    List<String> urls = IntStream.range(0, nodes).mapToObj(node -> "http://n" + node).toList();
    return new Membership(urls, 0, writeQuorum, 0, 0);
  }

  private static Membership withOneMore(Membership members) {
    return members.withLearner(D, NOBODY).withLearnerCounting();
  }

  @Test
  void allNodesOfANewClusterCount() {
    assertThat(THREE.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, NOBODY, NOBODY));
    assertThat(THREE.config().size()).isEqualTo(3);
    assertThat(THREE.config().isChanging()).isFalse();
    assertThat(THREE.isVoter()).isTrue();
    assertThat(THREE.isRemoved()).isFalse();
  }

  @Test
  void learnerIsLastAndDoesNotCount() {
    Membership learning = THREE.withLearner(D, NOBODY);
    assertThat(learning.urls()).containsExactly(A, B, C, D);
    assertThat(learning.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, 3, NOBODY));
    assertThat(learning.config().isSettled()).isTrue();
    assertThat(learning.config().isChanging()).isTrue();
    assertThat(learning.seenBy(D).isVoter()).isFalse();
    assertThat(learning.seenBy(D).isRemoved()).isFalse();
    assertThat(learning.writeQuorum()).isEqualTo(2);
    assertThat(learning.hasNodesOf(THREE)).isFalse();
    assertThat(learning.hasNodesOf(learning.at(8))).isTrue();
  }

  @Test
  void nodeJoinsUntilItsComingCannotBeUndone() {
    assertThat(THREE.withLearner(D, NOBODY).seenBy(D).isJoining()).isTrue();
    assertThat(withOneMore(THREE).seenBy(D).isJoining()).isTrue();
    assertThat(withOneMore(THREE).settled().seenBy(D).isJoining()).isFalse();
    assertThat(withOneMore(THREE).isJoining()).isFalse();
  }

  @Test
  void learnerCountsInTheNextStep() {
    Membership counting = withOneMore(THREE);
    assertThat(counting.urls()).containsExactly(A, B, C, D);
    assertThat(counting.config()).isEqualTo(new JointConfig(0, 0b1111, 0b0111, NOBODY, NOBODY));
    assertThat(counting.config().isSettled()).isFalse();
    assertThat(counting.config().isChanging()).isTrue();
    assertThat(counting.settled().config()).isEqualTo(new JointConfig(0, 0b1111, 0b1111, NOBODY, NOBODY));
    assertThat(counting.settled().config().isChanging()).isFalse();
  }

  @Test
  void replacedNodeLeavesWhenTheLearnerCounts() {
    Membership learning = THREE.withLearner(D, 1);
    assertThat(learning.config()).isEqualTo(new JointConfig(0, 0b111, 0b111, 3, 1));
    assertThat(learning.find(B)).isEqualTo(1);

    Membership replaced = learning.withLearnerCounting();
    assertThat(replaced.urls()).containsExactly(A, C, D, B);
    assertThat(replaced.self()).isEqualTo(1);
    assertThat(replaced.config()).isEqualTo(new JointConfig(0, 0b0111, 0b1011, NOBODY, NOBODY));
    assertThat(replaced.settled().withoutGone())
        .isEqualTo(new Membership(List.of(A, C, D), 1, 2, 5, 9));
  }

  @Test
  void removedNodeIsToldOnceTheChangeIsSettled() {
    Membership without = THREE.without(0);
    assertThat(without.urls()).containsExactly(B, C, A);
    assertThat(without.self()).isEqualTo(1);
    assertThat(without.config()).isEqualTo(new JointConfig(0, 0b011, 0b111, NOBODY, NOBODY));
    assertThat(without.seenBy(A).self()).as("still has a say").isEqualTo(2);
    assertThat(without.seenBy(A).isVoter()).isFalse();
    assertThat(without.withoutGone()).isEqualTo(without);

    Membership settled = without.settled();
    assertThat(settled.urls()).contains(A);
    assertThat(settled.seenBy(A).isRemoved()).isTrue();
    assertThat(settled.seenBy(A).others()).containsExactly(B, C, A);
    assertThat(settled.withoutGone()).isEqualTo(new Membership(List.of(B, C), 1, 1, 5, 9));
  }

  @Test
  void nodeThatHasLeftIsForgottenInTheNextStep() {
    Membership gone = THREE.without(0).settled();
    assertThat(gone.withLearner(D, 0).urls()).containsExactly(B, C, D);
    assertThat(gone.withLearner(D, 0).config()).isEqualTo(new JointConfig(0, 0b11, 0b11, 2, 0));
    assertThat(gone.without(0).urls()).containsExactly(C, B);
  }

  @Test
  void learnerThatIsGivenUpIsGoneAtOnce() {
    Membership learning = THREE.withLearner(D, 1);
    Membership givenUp = learning.without(3);
    assertThat(givenUp.config()).isEqualTo(THREE.config());
    assertThat(givenUp.seenBy(D).isRemoved()).isTrue();
    assertThat(givenUp.withoutGone()).isEqualTo(THREE);
  }

  @Test
  void eachNodeSeesItsOwnPlace() {
    assertThat(THREE.seenBy(A).self()).isZero();
    assertThat(THREE.seenBy("https://b:1").self()).isEqualTo(1);
    assertThat(THREE.seenBy(1).others()).containsExactly(A, C);
    assertThat(THREE.seenBy(D).isRemoved()).as("a stranger").isTrue();
    assertThat(THREE.seenBy(A).config()).isEqualTo(THREE.config());
  }

  @Test
  void followersAreNumberedWithoutThisNode() {
    Membership middle = THREE.seenBy(1);
    assertThat(middle.nodeOf(0)).isZero();
    assertThat(middle.nodeOf(1)).isEqualTo(2);
    assertThat(middle.followerOf(0)).isZero();
    assertThat(middle.followerOf(2)).isEqualTo(1);
    Membership removed = THREE.seenBy(NOBODY);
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
  void nodeIsFoundByHostAndPort(String known, String asked, boolean found) {
    Membership members = new Membership(List.of("http://first:7", known), 0, 1, 0, 0);
    assertThat(members.find(asked)).isEqualTo(found ? 1 : NOBODY);
    assertThat(members.seenBy(asked).isRemoved()).isNotEqualTo(found);
  }

  @Test
  void onlyNodesThatStayAreFound() {
    assertThat(THREE.withLearner(D, NOBODY).find(D)).isEqualTo(3);
    assertThat(THREE.without(0).find(A)).isEqualTo(NOBODY);
    assertThat(THREE.without(0).find(B)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "5, 3, 2", // a majority
    "5, 4, 3", // all
    "5, 1, 1", "5, 0, 0", "4, 2, 2", // a majority
    "3, 2, 1", "2, 1, 0",
  })
  void quorumFitsTheFollowersThatStay(int nodes, int quorum, int afterwards) {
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
  void majorityStaysOneWhenANodeComes(int nodes, int quorum, int afterwards) {
    assertThat(withOneMore(cluster(nodes, quorum)).writeQuorum()).isEqualTo(afterwards);
  }

  @Test
  void settingsOfALargerClusterAreLoweredToTheFollowersThatCount() {
    Membership other = new Membership(List.of(A), 0, 7, 11, 13);
    assertThat(THREE.withLearner(D, NOBODY).withSettingsOf(other))
        .isEqualTo(new Membership(List.of(A, B, C, D), 2, 2, 11, 13, new JointConfig(0, 7, 7, 3, -1)));
  }

  @Test
  void lastOfTheMostNodesLeavesAndAnotherComes() {
    Membership full = cluster(MOST, MOST - 1);
    assertThat(full.config()).isEqualTo(new JointConfig(0, -1, -1, NOBODY, NOBODY));
    assertThat(full.config().size()).isEqualTo(MOST);
    assertThat(JointConfig.has(full.config().incoming(), MOST - 1)).isTrue();
    assertThat(full.find("http://n63")).isEqualTo(MOST - 1);

    Membership without = full.without(MOST - 1);
    assertThat(without.config()).isEqualTo(new JointConfig(0, Long.MAX_VALUE, -1, NOBODY, NOBODY));
    assertThat(without.writeQuorum()).isEqualTo(MOST - 2);
    assertThat(without.settled().seenBy(MOST - 1).isRemoved()).isTrue();

    Membership learning = without.settled().withLearner(D, NOBODY);
    assertThat(learning.find(D)).isEqualTo(MOST - 1);
    assertThat(learning.config().learner()).isEqualTo(MOST - 1);
    assertThat(learning.withLearnerCounting().config())
        .isEqualTo(new JointConfig(0, -1, Long.MAX_VALUE, NOBODY, NOBODY));
  }

  @Test
  void nobodyIsInNoSetOfNodes() {
    assertThat(JointConfig.has(-1, NOBODY)).isFalse();
    assertThat(THREE.config().stays(NOBODY)).isFalse();
    assertThat(THREE.seenBy(NOBODY).isVoter()).isFalse();
  }

  @Test
  void confirmationKeepsWhoCounts() {
    assertThat(THREE.withLearner(D, 1).at(8).config()).isEqualTo(new JointConfig(8, 0b111, 0b111, 3, 1));
    assertThat(THREE.at(8).without(1).config().epoch()).isEqualTo(8);
  }
}
