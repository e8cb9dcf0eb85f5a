package io.quorate.core.flow;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.TestRequests;
import io.quorate.core.Writes;
import io.quorate.core.Writes.RecordingWaiter;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.leader.Leader;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.view.FaultTolerance;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clients write more than a healthy follower takes. Default writes need both followers, and the
 * link to one of them delivers a write in each step.
 */
final class OverloadTest {

  private static final int NARROW = 1;
  private static final int DEFAULT = 2;
  private static final int LARGE = 100_000;
  private static final int MAX_QUEUED = 2_000;
  private static final long STEP_NANOS = 50 * MILLI;
  private static final int STEPS_PER_LINK_TIMEOUT = (int) (LINK_TIMEOUT_NANOS / STEP_NANOS);

  /** As with default settings. */
  private static final long TIMEOUT_NANOS = LINK_TIMEOUT_NANOS * 5 / 2;

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          2,
          new TestLimits()
              .window(16_384, 32 << 20)
              .backlogBytes(64 << 20)
              .pendingBytes(256 << 20)
              .waitingWrites(MAX_QUEUED));
  private final Leader leader = Cores.leaderOf(cluster.leader);
  private final byte[] large = new byte[LARGE];

  @BeforeEach
  void narrowTheLink() {
    cluster.setDefaultQuorum(DEFAULT);
    cluster.write(DEFAULT, LATE, new Change(Key.of("lock"), new byte[1], Condition.NONE, 600_000));
    cluster.delayAppendsTo(NARROW);
  }

  private void run(int steps) {
    for (int step = 0; step < steps; step++) {
      cluster.run(STEP_NANOS);
      if (cluster.delayedAppendsTo(NARROW) > 0) {
        cluster.deliverOldestAppendTo(NARROW);
      }
    }
  }

  private RecordingWaiter upload(int quorum, long timeoutNanos) {
    return cluster.write(
        quorum, timeoutNanos, new Change(Key.of("bulk"), large, Condition.NONE, 0));
  }

  private List<RecordingWaiter> uploads(int count, int quorum, long timeoutNanos) {
    return Stream.generate(() -> upload(quorum, timeoutNanos)).limit(count).toList();
  }

  private static long confirmed(List<RecordingWaiter> writes) {
    return writes.stream().filter(write -> write.outcomes.contains(Outcome.CONFIRMED)).count();
  }

  private boolean isReady() {
    return leader.writeReadiness(cluster.nowNanos()).isReady();
  }

  /** Leaves the follower behind by this many writes. It lags, and its rate is known. */
  private void fallBehind(int writes) {
    int steps = 5 * STEPS_PER_LINK_TIMEOUT;
    cluster.setDefaultQuorum(1);
    assertThat(confirmed(uploads(writes + steps, 1, LATE))).isEqualTo(writes + steps);
    cluster.setDefaultQuorum(DEFAULT);
    run(steps);
    assertThat(isReady()).isFalse();
  }

  @Test
  void burstWithALongTimeoutWaitsInTheQueueAndIsConfirmed() {
    List<RecordingWaiter> burst = uploads(200, DEFAULT, LATE);
    for (int step = 0; step < 200; step++) {
      run(1);
      assertThat(cluster.delayedAppendsTo(NARROW)).isLessThan(STEPS_PER_LINK_TIMEOUT / 2);
      assertThat(isReady()).isTrue();
    }
    assertThat(confirmed(burst)).isEqualTo(200);
  }

  @Test
  void burstThatOnlyJustFitsItsTimeoutIsConfirmed() {
    List<RecordingWaiter> burst = uploads(48, DEFAULT, 48 * STEP_NANOS + MILLI);
    run(48);
    assertThat(confirmed(burst)).isEqualTo(48);
  }

  @Test
  void renewalAndSmallWriteOvertakeABurst() {
    uploads(200, DEFAULT, LATE);
    run(STEPS_PER_LINK_TIMEOUT);
    var renewal = new Change(Key.of("lock"), null, Condition.NONE, 600_000);
    List<RecordingWaiter> others =
        List.of(cluster.write(DEFAULT, LATE, renewal), cluster.write(DEFAULT, LATE, put("small")));
    run(STEPS_PER_LINK_TIMEOUT / 2);
    assertThat(confirmed(others)).isEqualTo(2);
  }

  @Test
  void renewalOvertakesSmallWrites() {
    for (int i = 0; i < 1_000; i++) {
      cluster.write(DEFAULT, LATE, put("small"));
    }
    long before = leader.lastVersion();
    assertThat(before).isLessThan(1_000);
    cluster.write(DEFAULT, LATE, new Change(Key.of("lock"), null, Condition.NONE, 600_000));
    assertThat(leader.lastVersion()).isEqualTo(before + 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void lastingOverloadKeepsTheRateOfConfirmations(int factor) {
    List<RecordingWaiter> writes = new ArrayList<>();
    int steps = 20 * STEPS_PER_LINK_TIMEOUT;
    for (int step = 0; step < steps; step++) {
      writes.addAll(uploads(factor, DEFAULT, TIMEOUT_NANOS));
      run(1);
    }
    assertThat(confirmed(writes)).isGreaterThan(steps * 95L / 100);
    assertThat(cluster.leader.clients().isCongested(cluster.nowNanos())).isTrue();

    run(3 * STEPS_PER_LINK_TIMEOUT);
    assertThat(cluster.leader.clients().isCongested(cluster.nowNanos())).isFalse();
    assertThat(cluster.delayedAppendsTo(NARROW)).isZero();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 10})
  void lastingOverloadOfAFollowerThatOnlyALargerQuorumNeedsKeepsTheRateOfConfirmations(int factor) {
    cluster.setDefaultQuorum(1);
    List<RecordingWaiter> writes = new ArrayList<>();
    int steps = 20 * STEPS_PER_LINK_TIMEOUT;
    for (int step = 0; step < steps; step++) {
      writes.addAll(uploads(factor, 2, TIMEOUT_NANOS));
      run(1);
    }
    assertThat(confirmed(writes)).isGreaterThan(steps * 95L / 100);
    assertThat(confirmed(uploads(50, 1, TIMEOUT_NANOS))).isEqualTo(50);
  }

  @Test
  void largerQuorumGetsAShareOfALinkThatDefaultWritesKeepFull() {
    cluster.setDefaultQuorum(1);
    uploads(30, 1, LATE);
    List<RecordingWaiter> larger = uploads(20, 2, LATE);
    for (int step = 0; step < 150; step++) {
      upload(1, LATE);
      run(1);
    }
    assertThat(confirmed(larger)).isEqualTo(20);
  }

  @Test
  void burstOnAWideLinkTakesThreeRounds() {
    List<RecordingWaiter> burst = uploads(50, DEFAULT, LATE);
    for (int round = 0; round < 3; round++) {
      cluster.run(LINK_TIMEOUT_NANOS / 50);
      for (int sent = cluster.delayedAppendsTo(NARROW); sent > 0; sent--) {
        cluster.deliverOldestAppendTo(NARROW);
      }
    }
    assertThat(confirmed(burst)).isEqualTo(50);
  }

  @Test
  void renewalOvertakesLargeWritesThatWaitForTheirConditions() {
    List<RecordingWaiter> burst = new ArrayList<>();
    for (int key = 0; key < 100; key++) {
      var absent = new Change(Key.of("job" + key), large, new Condition(null, EntityTags.ANY), 0);
      var waiter = new RecordingWaiter();
      var request = TestRequests.write(List.of(absent), null, DEFAULT, LATE, waiter);
      var options = new WaitingWrite.Options(0, LATE, LATE, STEP_NANOS, LATE);
      var write = new WaitingWrite(request, options, Writes.IGNORING_LISTENER);
      cluster.leader.clients().enqueue(write, cluster.nowNanos());
      burst.add(waiter);
    }
    run(STEPS_PER_LINK_TIMEOUT);
    RecordingWaiter renewal =
        cluster.write(DEFAULT, LATE, new Change(Key.of("lock"), null, Condition.NONE, 600_000));
    run(STEPS_PER_LINK_TIMEOUT / 2);
    assertThat(renewal.outcomes).containsExactly(Outcome.CONFIRMED);
    run(75);
    assertThat(confirmed(burst)).isEqualTo(100);
  }

  @Test
  void writesThatWaitedForTheLeaderKeepTheirOrderWhateverTheirQuorums() {
    cluster.resumeAppendsTo(NARROW);
    long now = cluster.nowNanos();
    cluster.leader.operator().switchOver(0, now + STEP_NANOS, outcome -> {}, now);
    List<RecordingWaiter> writes =
        List.of(cluster.write(DEFAULT, LATE, put("a")), cluster.write(1, LATE, delete("a")));
    assertThat(confirmed(writes)).isZero();
    cluster.run(3 * LINK_TIMEOUT_NANOS);
    assertThat(confirmed(writes)).isEqualTo(2);
    assertThat(cluster.shows("a")).isFalse();
  }

  @Test
  void defaultWritesGetMostOfTheLinkAndSmallerQuorumsGoOn() {
    List<RecordingWaiter> smaller = uploads(300, 1, LATE);
    List<RecordingWaiter> defaults = uploads(300, DEFAULT, LATE);
    run(200);
    assertThat(confirmed(defaults)).isBetween(130L, 160L);
    assertThat(confirmed(smaller)).isBetween(40L, 75L);
  }

  @Test
  void largerQuorumGetsAtMostHalfOfEqualLinksBesideDefaultWrites() {
    cluster.setDefaultQuorum(1);
    cluster.delayAppendsTo(0);
    List<RecordingWaiter> larger = uploads(300, 2, LATE);
    List<RecordingWaiter> defaults = uploads(300, 1, LATE);
    for (int step = 0; step < 100; step++) {
      run(1);
      cluster.deliverOldestAppendTo(0);
    }
    assertThat(confirmed(larger)).isBetween(20L, 55L);
    assertThat(confirmed(defaults)).isBetween(45L, 80L);
  }

  @Test
  void connectionKeepsItsOrderAcrossClassesAndHoldsUpNoOther() {
    cluster.connection = 7;
    List<RecordingWaiter> writes = new ArrayList<>(uploads(5, DEFAULT, LATE));
    RecordingWaiter timesOut = upload(DEFAULT, STEP_NANOS);
    writes.addAll(uploads(5, 1, LATE));
    writes.add(cluster.write(DEFAULT, LATE, delete("bulk")));
    cluster.connection = 8;
    RecordingWaiter other = cluster.write(DEFAULT, LATE, put("other"));
    run(2);
    assertThat(other.outcomes).containsExactly(Outcome.CONFIRMED);

    run(10);
    assertThat(timesOut.refusals).containsExactly(FlowControl.STILL_BEHIND);
    assertThat(confirmed(writes)).isEqualTo(11);
    assertThat(cluster.shows("bulk")).isFalse();
  }

  @Test
  void fullQueueRefusesAndIsReported() {
    List<RecordingWaiter> burst = uploads(MAX_QUEUED + 2, DEFAULT, LATE);
    assertThat(burst)
        .flatMap(write -> write.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
    assertThat(cluster.leader.isFullOfWrites()).isTrue();
  }

  @Test
  void writeWaitsForALateFollowerIfItsTimeoutAllows() {
    fallBehind(200);
    RecordingWaiter impatient = cluster.write(DEFAULT, TIMEOUT_NANOS, put("impatient"));
    RecordingWaiter patient = cluster.write(DEFAULT, 11 * LINK_TIMEOUT_NANOS, put("patient"));
    assertThat(impatient.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_FEW_CONNECTED);
    run(201);
    assertThat(patient.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writeWaitsForAFollowerThatHasNearlyCaughtUpWithOldWrites() {
    fallBehind(20);
    RecordingWaiter write = cluster.write(DEFAULT, TIMEOUT_NANOS, put("a"));
    run(21);
    assertThat(write.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void lateFollowerCatchesUpWhileSmallerQuorumsGoOn() {
    fallBehind(150);
    List<RecordingWaiter> bulk = uploads(500, 1, LATE);
    run(100);
    assertThat(confirmed(bulk)).isBetween(20L, 30L);
    assertThat(leader.lacksOnlyLaggingFollowers(cluster.nowNanos())).isTrue();

    run(110);
    assertThat(isReady()).isTrue();
    RecordingWaiter write = cluster.write(DEFAULT, TIMEOUT_NANOS, put("a"));
    run(STEPS_PER_LINK_TIMEOUT / 2);
    assertThat(write.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writesThatOnlyAHeartbeatReportsEarnAShare() {
    fallBehind(150);
    cluster.losesAppendReplies = true;
    List<RecordingWaiter> bulk = uploads(500, 0, LATE);
    run(100);
    assertThat(confirmed(bulk)).isBetween(15L, 30L);
  }

  @Test
  void arrivingRequestIsProgressUnlessTheLinkKeepsFailing() {
    upload(DEFAULT, LATE);
    receivePartsFor(5 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.write(DEFAULT, LATE, put("a")).refusals).isEmpty();

    cluster.failLinkTo(NARROW);
    receivePartsFor(3 * LINK_TIMEOUT_NANOS);
    assertThat(cluster.write(DEFAULT, LATE, put("b")).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_FEW_CONNECTED);
  }

  private void receivePartsFor(long nanos) {
    for (long elapsed = 0; elapsed < nanos; elapsed += STEP_NANOS) {
      cluster.leader.peers().onTransferProgress(NARROW, cluster.nowNanos());
      cluster.run(STEP_NANOS);
    }
  }

  @Test
  void laggingFollowerIsSpareForNeitherWritesNorElections() {
    cluster.setDefaultQuorum(1);
    assertThat(leader.faultTolerance(cluster.nowNanos()).spareForElection()).isOne();
    fallBehind(100);
    cluster.setDefaultQuorum(1);
    FaultTolerance tolerance = leader.faultTolerance(cluster.nowNanos());
    assertThat(tolerance.failures()).isZero();
    assertThat(tolerance.spareForElection()).isZero();
  }
}
