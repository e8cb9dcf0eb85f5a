package io.quorate.core.write;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.view.FollowerState;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * When a write for both followers stops waiting for the second, which is slow or lost. That is the
 * default quorum here; {@link LargeQuorumTest} has a smaller one.
 */
final class StuckWriteTest {

  private static final int SLOW = 1;
  private static final int WINDOW = 2;
  private static final int MAX_RESPONSES = 4;
  private static final long TICK = 10 * MILLI;

  private final ScriptedCluster cluster =
      clusterOfThree(new TestLimits().window(WINDOW, 1 << 20).waitingWrites(MAX_RESPONSES));

  private static ScriptedCluster clusterOfThree(TestLimits limits) {
    var created = new ScriptedCluster(2, limits);
    created.setDefaultQuorum(2);
    return created;
  }

  private void fallBehind() {
    cluster.delayAppendsTo(SLOW);
    for (int i = 0; i < 2 * WINDOW; i++) {
      cluster.write(1, LATE, put("earlier"));
    }
    assertThat(
            Cores.leaderOf(cluster.leader).followers().views(cluster.nowNanos()).get(SLOW).state())
        .isEqualTo(FollowerState.CATCHING_UP);
  }

  @Test
  void writeWaitsForAFollowerThatIsCatchingUp() {
    fallBehind();
    RecordingWaiter all = cluster.write(2, LATE, put("a"));
    cluster.run(5 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.shows("a")).isFalse();
    cluster.resumeAppendsTo(SLOW);
    assertThat(all.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void transactionsThatWaitForACatchUpHoldUpNoOtherWrite() {
    fallBehind();
    RecordingWaiter first = cluster.write(2, LATE, put("a"), put("b"));
    cluster.write(2, LATE, put("b"), put("c"));
    RecordingWaiter later = cluster.write(1, LATE, put("c"));
    cluster.run(TICK);
    assertThat(later.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(first.outcomes).isEmpty();
    cluster.resumeAppendsTo(SLOW);
    assertThat(first.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writeThatWaitsForACatchUpHoldsUpNoRefusal() {
    fallBehind();
    cluster.write(2, LATE, put("a"));
    RecordingWaiter later = cluster.write(1, LATE, put("a", new Condition(null, EntityTags.ANY)));
    assertThat(later.refusals).isEmpty();
    cluster.run(TICK);
    assertThat(later.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.CONDITION_UNMET);
  }

  @Test
  void writeThatHasTimedOutDuringACatchUpHoldsUpNoWatch() {
    fallBehind();
    RecordingWaiter all = cluster.write(2, TICK, put("a"));
    cluster.run(TICK);
    assertThat(all.outcomes).containsExactly(Outcome.UNCONFIRMED);
    assertThat(cluster.shows("a")).isTrue();
  }

  @Test
  void responsesThatWaitForACatchUpKeepNoOtherWriteOut() {
    fallBehind();
    List<RecordingWaiter> stuck =
        Stream.generate(() -> cluster.write(2, LATE, put("a"))).limit(MAX_RESPONSES).toList();
    cluster.run(TICK);
    assertThat(cluster.write(2, LATE, put("b")).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    assertThat(stuck).flatMap(waiter -> waiter.outcomes).isEmpty();
    assertThat(cluster.write(1, LATE, put("b")).outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(stuck).flatMap(waiter -> waiter.outcomes).containsExactly(Outcome.UNCONFIRMED);
  }

  @Test
  void transactionThatWaitsForASlowStreamingFollowerHoldsUpAWriteForOneLinkTimeout() {
    var wide = clusterOfThree(new TestLimits());
    wide.delayAppendsTo(SLOW);
    RecordingWaiter all = wide.write(2, LATE, put("a"), put("b"));
    wide.run(LINK_TIMEOUT_NANOS / 2);
    RecordingWaiter later = wide.write(1, LATE, put("a"));
    wide.run(TICK);
    assertThat(later.outcomes).isEmpty();
    wide.run(LINK_TIMEOUT_NANOS);
    assertThat(later.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(all.outcomes).isEmpty();
  }

  @Test
  void writeThatHoldsUpNothingWaitsForALaggingFollower() {
    var wide = clusterOfThree(new TestLimits());
    wide.delayAppendsTo(SLOW);
    RecordingWaiter all = wide.write(2, LATE, put("a"));
    wide.run(5 * LINK_TIMEOUT_NANOS);
    assertThat(wide.shows("a")).isFalse();
    wide.resumeAppendsTo(SLOW);
    assertThat(all.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void responsesThatWaitForASlowStreamingFollowerKeepWritesOutForOneLinkTimeout() {
    var wide = clusterOfThree(new TestLimits().waitingWrites(1));
    wide.delayAppendsTo(SLOW);
    wide.write(2, LATE, put("a"));
    assertThat(wide.write(1, LATE, put("b")).refusals).hasSize(1);
    wide.run(LINK_TIMEOUT_NANOS + 2 * TICK);
    assertThat(wide.write(1, LATE, put("b")).outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writeBecomesVisibleOnceItsFollowerIsLostAndGetsNoSuccess() {
    cluster.kill(SLOW);
    RecordingWaiter all = cluster.write(2, LATE, put("a"));
    cluster.run(LINK_TIMEOUT_NANOS / 2);
    assertThat(cluster.shows("a")).isFalse();
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.shows("a")).isTrue();
    assertThat(all.outcomes).isEmpty();
    cluster.leader.stop();
    assertThat(all.outcomes).containsExactly(Outcome.UNKNOWN);
  }

  @Test
  void onlyWritesThatStreamingFollowersWillConfirmDelayAHandover() {
    WritePath writes = Cores.leaderOf(cluster.leader).writes();
    cluster.delayAppendsTo(SLOW);
    cluster.write(2, LATE, put("a"));
    assertThat(writes.isDrained()).isFalse();
    for (int i = 0; i < 2 * WINDOW; i++) {
      cluster.write(1, LATE, put("later"));
    }
    assertThat(cluster.shows("a")).isFalse();
    assertThat(writes.isDrained()).isTrue();
  }

  @Test
  void switchoverWaitsAtMostALinkTimeoutForAWriteToASlowFollower() {
    cluster.delayAppendsTo(SLOW);
    cluster.write(2, LATE, put("a"));
    cluster.leader.operator().switchOver(0, LATE, outcome -> {}, cluster.nowNanos());
    cluster.run(LINK_TIMEOUT_NANOS);
    assertThat(cluster.invitations).isZero();
    cluster.run(TICK);
    assertThat(cluster.invitations).isOne();
  }

  @Test
  void shortSwitchoverKeepsHalfOfItsTimeForTheTarget() {
    cluster.delayAppendsTo(SLOW);
    cluster.write(2, LATE, put("a"));
    long now = cluster.nowNanos();
    cluster.leader.operator().switchOver(0, now + 10 * TICK, outcome -> {}, now);
    cluster.run(6 * TICK);
    assertThat(cluster.invitations).isOne();
  }
}
