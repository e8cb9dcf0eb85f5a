package io.quorate.core.write;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.leader.Leader;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Writes for both followers, of which one is healthy but far away. The default quorum is 1. No time
 * passes unless a test says so.
 */
final class LargeQuorumTest {

  private static final int NEAR = 0;
  private static final int FAR = 1;
  private static final int DEFAULT = 1;
  private static final int ALL = 2;
  private static final int MAX_RESPONSES = 8;
  private static final long TICK = 10 * MILLI;
  private static final Condition ABSENT = new Condition(null, EntityTags.ANY);

  private final ScriptedCluster cluster =
      new ScriptedCluster(2, new TestLimits().waitingWrites(MAX_RESPONSES));
  private final Leader leader = Cores.leaderOf(cluster.leader);

  LargeQuorumTest() {
    cluster.delayAppendsTo(FAR);
  }

  private static Change of(String key, Operation operation) {
    return Change.of(operation, Key.of(key), Condition.NONE);
  }

  private static Change lease(String key) {
    return new Change(Key.of(key), new byte[1], Condition.NONE, 60_000);
  }

  private static Change attached(String key, String lease) {
    return new Change(
        Key.of(key), new byte[1], Condition.NONE, 0, Key.of(lease), Operation.Basic.WRITE, 0);
  }

  private void assertPasses(RecordingWaiter large, Change... later) {
    assertThat(cluster.write(DEFAULT, LATE, later).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(large.outcomes).isEmpty();
    cluster.resumeAppendsTo(FAR);
    assertThat(large.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void listDelaysNoWriteAndKeepsItsOrder() {
    RecordingWaiter list = cluster.list(ALL, null, List.of(put("a"), put("b")));
    assertThat(cluster.write(DEFAULT, LATE, put("b")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.shows("a")).isTrue();
    assertPasses(list, put("a"));
  }

  @Test
  void chainOfBatchesDelaysNoWrite() {
    RecordingWaiter first = cluster.write(ALL, LATE, put("a"), put("b"));
    cluster.write(ALL, LATE, put("b"), put("c"));
    cluster.write(ALL, LATE, of("d", Operation.Basic.GET), delete("c"));
    assertPasses(first, put("d"));
  }

  @Test
  void singleWriteDelaysNoTransactionThatReadsIt() {
    assertPasses(cluster.write(ALL, LATE, put("a")), of("a", Operation.Basic.GET), put("b"));
  }

  @Test
  void batchDelaysNoRenewal() {
    cluster.write(DEFAULT, LATE, lease("lock"));
    RecordingWaiter fenced = cluster.write(ALL, LATE, of("lock", Operation.Basic.GET), put("a"));
    assertPasses(fenced, new Change(Key.of("lock"), null, Condition.NONE, 60_000));
  }

  @Test
  void attachmentDelaysNoDeleteOfItsLease() {
    cluster.write(DEFAULT, LATE, lease("lease"));
    assertPasses(cluster.write(ALL, LATE, attached("a", "lease")), delete("lease"));
  }

  @Test
  void writeDelaysNoRefusal() {
    cluster.write(ALL, LATE, put("a"));
    assertThat(cluster.write(DEFAULT, LATE, put("a", ABSENT)).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.CONDITION_UNMET);
  }

  @Test
  void refusalWaitsOnlyForTheDefaultQuorum() {
    cluster.delayAppendsTo(NEAR);
    cluster.write(ALL, LATE, put("a"));
    RecordingWaiter later = cluster.write(DEFAULT, LATE, put("a", ABSENT));
    cluster.run(TICK);
    assertThat(later.refusals).isEmpty();
    assertThat(cluster.shows("a")).isFalse();
    cluster.resumeAppendsTo(NEAR);
    assertThat(later.refusals).hasSize(1);
  }

  @Test
  void writeDelaysWatchesUntilTheNextTick() {
    cluster.write(ALL, LATE, put("report"));
    cluster.write(DEFAULT, LATE, put("config"));
    cluster.run(TICK);
    assertThat(cluster.leader.feed().latest().version()).isEqualTo(leader.lastVersion());
  }

  @Test
  void fullTableOfResponsesKeepsNoDefaultWriteOut() {
    List<RecordingWaiter> large =
        Stream.generate(() -> cluster.write(ALL, LATE, put("a"))).limit(MAX_RESPONSES).toList();
    assertThat(cluster.write(ALL, LATE, put("b")).refusals).hasSize(1);
    assertThat(cluster.write(DEFAULT, LATE, put("b")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(large).flatMap(waiter -> waiter.outcomes).containsExactly(Outcome.UNCONFIRMED);
  }

  @Test
  void writesThatDelayOnlyEachOtherStayInvisible() {
    cluster.write(ALL, LATE, put("a"), put("b"));
    cluster.write(ALL, LATE, put("b"), put("c"));
    cluster.write(ALL, LATE, put("a", ABSENT));
    cluster.run(LINK_TIMEOUT_NANOS / 2);
    assertThat(cluster.shows("a")).isFalse();
  }

  @Test
  void switchoverStillWaitsForTheResponseToAVisibleWrite() {
    cluster.write(ALL, LATE, put("a"), put("b"));
    cluster.write(DEFAULT, LATE, put("a"));
    assertThat(leader.writes().isDrained()).isFalse();
    assertThat(leader.writes().largestQuorum()).isEqualTo(ALL);
    cluster.resumeAppendsTo(FAR);
    assertThat(leader.writes().isDrained()).isTrue();
  }
}
