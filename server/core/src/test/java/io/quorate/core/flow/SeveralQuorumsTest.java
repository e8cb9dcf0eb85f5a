package io.quorate.core.flow;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.TestLimits;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Uploads with {@code w=all} wait for one narrow follower of four, and fill their part of the
 * queue.
 */
final class SeveralQuorumsTest {

  private static final int DEFAULT = 1;
  private static final int MAJORITY = 2;
  private static final int ALL = 4;
  private static final int NARROW = 3;
  private static final int LARGE = 100_000;

  /** About so many uploads fit into the queue. */
  private static final int CAPACITY = 100;

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          ALL,
          new TestLimits()
              .window(16_384, 32 << 20)
              .backlogBytes(64 << 20)
              .waitingWrites(10 * CAPACITY)
              .pendingBytes((long) CAPACITY * LARGE));
  private List<RecordingWaiter> forAll = List.of();

  @BeforeEach
  void fillTheQueue() {
    cluster.setDefaultQuorum(DEFAULT);
    cluster.delayAppendsTo(NARROW);
    forAll = uploads(CAPACITY, ALL).stream().filter(write -> write.refusals.isEmpty()).toList();
    assertThat(forAll).hasSizeBetween(CAPACITY * 7 / 10, CAPACITY * 8 / 10);
  }

  private List<RecordingWaiter> uploads(int count, int quorum) {
    var upload = new Change(Key.of("w" + quorum), new byte[LARGE], Condition.NONE, 0);
    return Stream.generate(() -> cluster.write(quorum, LATE, upload)).limit(count).toList();
  }

  private static long confirmed(List<RecordingWaiter> writes) {
    return writes.stream().filter(write -> write.outcomes.contains(Outcome.CONFIRMED)).count();
  }

  private static long queued(List<RecordingWaiter> writes) {
    return writes.stream().filter(write -> write.refusals.isEmpty()).count();
  }

  private void slowTheOtherLinks() {
    IntStream.range(0, NARROW).forEach(cluster::delayAppendsTo);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, DEFAULT, MAJORITY, ALL - 1})
  void quorumWithoutTheNarrowFollowerDoesNotWait(int quorum) {
    assertThat(cluster.write(quorum, LATE, put("a")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(confirmed(uploads(20, quorum))).isEqualTo(20);
    assertThat(confirmed(forAll)).isZero();
  }

  @Test
  void defaultWritesEvictTheNewestWritesOfAnotherQuorum() {
    slowTheOtherLinks();
    List<RecordingWaiter> defaults = uploads(CAPACITY / 2, DEFAULT);
    int kept = (int) queued(forAll);
    assertThat(kept).isBetween(CAPACITY * 4 / 10, CAPACITY / 2);
    assertThat(forAll.subList(kept, forAll.size()))
        .allSatisfy(write -> assertThat(write.refusals).containsExactly(FlowControl.EVICTED));

    IntStream.range(0, ALL).forEach(cluster::resumeAppendsTo);
    assertThat(confirmed(defaults)).isEqualTo(CAPACITY / 2);
    assertThat(confirmed(forAll)).isEqualTo(kept);
  }

  @Test
  void floodOfDefaultWritesLeavesAnotherQuorumItsTurn() {
    slowTheOtherLinks();
    uploads(2 * CAPACITY, DEFAULT);
    assertThat(queued(forAll)).as("the one on the links, and the next").isEqualTo(2);
  }

  @Test
  void otherQuorumsShareTheirPartOfTheQueueEqually() {
    slowTheOtherLinks();
    long forMajority = queued(uploads(CAPACITY, MAJORITY));
    assertThat(queued(forAll) - forMajority).isBetween(0L, 3L);
  }
}
