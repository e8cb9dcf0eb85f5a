package io.quorate.log.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SnapshotTurnTest {
  private static final long WRITE_BYTES = 100;
  private static final long INTERVAL_VERSIONS = 10_000;
  private static final long INTERVAL_BYTES = INTERVAL_VERSIONS * WRITE_BYTES;

  /** Nodes notice each turn a little late, which must not add up. */
  private static final long TICK_VERSIONS = 13;

  private static final StateHead EMPTY = new NodeState(0).head();

  private LongUnaryOperator storeBytes = version -> 1_000;
  private long uncountedBytes;

  private final class Node {
    final SnapshotScheduler scheduler = new SnapshotScheduler(INTERVAL_BYTES);
    final List<Long> snapshots = new ArrayList<>();
    SnapshotTurn turn;
    long writeBytes = WRITE_BYTES;
    long position;
    long version;

    Node(SnapshotTurn turn) {
      this.turn = turn;
    }

    void run(int intervals) {
      long end = version + intervals * INTERVAL_VERSIONS;
      while (version < end) {
        version += TICK_VERSIONS;
        position += TICK_VERSIONS * writeBytes;
        if (scheduler.isDueInTurn(turn, position, uncountedBytes, version, 0)) {
          snapshots.add(version);
          scheduler.completed(summary());
        }
      }
    }

    SnapshotFile.Summary summary() {
      var state =
          new StateHead(
              EMPTY.epochState(),
              EMPTY.votedFor(),
              version,
              version,
              EMPTY.appliedAbove(),
              0,
              true,
              null);
      var head = new SnapshotFile.Head(1, 1, position, state, List.of());
      return new SnapshotFile.Summary(head, 0, storeBytes.applyAsLong(version), position);
    }
  }

  private List<Node> cluster(int voters) {
    return IntStream.range(0, voters)
        .mapToObj(rank -> new Node(new SnapshotTurn(rank, voters)))
        .toList();
  }

  /** The versions between consecutive snapshots of any of the nodes. */
  private static List<Long> gaps(List<Node> nodes) {
    List<Long> all = nodes.stream().flatMap(node -> node.snapshots.stream()).sorted().toList();
    assertThat(all).hasSizeGreaterThan(nodes.size());
    return IntStream.range(1, all.size()).mapToObj(at -> all.get(at) - all.get(at - 1)).toList();
  }

  private static void assertTakeTurns(List<Node> nodes) {
    for (Node node : nodes) {
      node.snapshots.clear();
      node.run(200);
    }
    assertThat(gaps(nodes)).allMatch(gap -> gap > INTERVAL_VERSIONS / 8 / (nodes.size() + 1));
  }

  @Test
  void loneNodeUsesTheWholeInterval() {
    List<Node> nodes = cluster(1);
    nodes.get(0).run(5);

    assertThat(gaps(nodes)).allMatch(gap -> gap > INTERVAL_VERSIONS);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 7})
  void snapshotsStayApartAndAreNeitherLateNorMuchEarlier(int voters) {
    List<Node> nodes = cluster(voters);

    assertTakeTurns(nodes);
    for (Node node : nodes) {
      assertThat(gaps(List.of(node)))
          .allMatch(gap -> gap > INTERVAL_VERSIONS * 3 / 4 && gap <= INTERVAL_VERSIONS);
    }
  }

  @Test
  void newClusterSpreadsItsSnapshotsOverTheInterval() {
    List<Node> nodes = cluster(3);
    nodes.forEach(node -> node.run(200));

    assertThat(gaps(nodes)).allMatch(gap -> gap > INTERVAL_VERSIONS / 6);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 7})
  void nodesThatStartFromEqualSnapshotsSeparateAtOnce(int voters) {
    List<Node> nodes = cluster(voters);
    nodes.forEach(node -> node.scheduler.completed(node.summary()));

    assertTakeTurns(nodes);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 7})
  void turnsHoldWhileTheStoreGrowsAndTheLogsDiffer(int voters) {
    storeBytes = version -> version * WRITE_BYTES / 10;
    List<Node> nodes = cluster(voters);
    nodes.get(1).writeBytes = WRITE_BYTES / 3;

    assertTakeTurns(nodes);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3, 6, 7})
  void postponedSnapshotsStillTakeTurns(int voters) {
    uncountedBytes = 2 * INTERVAL_BYTES;
    List<Node> nodes = cluster(voters);
    nodes.forEach(node -> node.scheduler.completed(node.summary()));

    assertTakeTurns(nodes);
  }

  @Test
  void turnsResumeAfterATransferAndAMembershipChange() {
    List<Node> nodes = cluster(6).subList(0, 5);
    nodes.forEach(node -> node.run(3));
    nodes.get(1).position += INTERVAL_BYTES * 7 / 10;
    for (Node node : nodes) {
      node.turn = new SnapshotTurn(node.turn.rank(), 5);
      node.run(1);
    }

    assertTakeTurns(nodes);
  }

  @Test
  void logThatGrowsWithoutVersionsIsDueButRespectsTheRetryDelay() {
    var scheduler = new SnapshotScheduler(INTERVAL_BYTES);
    var turn = new SnapshotTurn(0, 3);
    assertThat(scheduler.isDueInTurn(turn, INTERVAL_BYTES, 0, 0, 0)).isFalse();
    assertThat(scheduler.isDueInTurn(turn, INTERVAL_BYTES + 1, 0, 0, 0)).isTrue();

    scheduler.aborted(0);
    assertThat(scheduler.isDueInTurn(turn, INTERVAL_BYTES + 1, 0, 0, 0)).isFalse();
  }

  @Test
  void onlyVotersTakeTurns() {
    var members = new Membership(List.of("http://a", "http://b", "http://c"), 2, 1, 0, 0);
    Membership joining = members.withLearner("http://d", JointConfig.NO_NODE);

    assertThat(SnapshotTurn.of(joining)).isEqualTo(new SnapshotTurn(2, 3));
    assertThat(SnapshotTurn.of(members.without(0))).isEqualTo(new SnapshotTurn(1, 2));
    assertThat(SnapshotTurn.of(joining.seenBy(3))).isEqualTo(SnapshotTurn.ALONE);
    assertThat(SnapshotTurn.of(members.without(2))).isEqualTo(SnapshotTurn.ALONE);
    assertThat(SnapshotTurn.of(null)).isEqualTo(SnapshotTurn.ALONE);
  }
}
