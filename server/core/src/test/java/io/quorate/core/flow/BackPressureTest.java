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
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.queue.WaitingWrite;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Bursts of writes that do not wait for the default quorum, which is 1 of 2 followers. */
final class BackPressureTest {

  private static final int LARGE = 100_000;
  private static final int MAX_QUEUED = 2_000;
  private static final long TICK = 10 * MILLI;

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          2,
          new TestLimits()
              .window(16_384, 32 << 20)
              .backlogBytes(64 << 20)
              .pendingBytes(64 << 20)
              .waitingWrites(MAX_QUEUED));
  private final Leader leader = Cores.leaderOf(cluster.leader);

  private static Change value(int bytes) {
    return new Change(Key.of("bulk"), new byte[bytes], Condition.NONE, 0);
  }

  private List<RecordingWaiter> burst(int count, int quorum, int bytes) {
    return Stream.generate(() -> cluster.write(quorum, LATE, value(bytes))).limit(count).toList();
  }

  private static long confirmed(List<RecordingWaiter> writes) {
    return writes.stream().filter(write -> write.outcomes.contains(Outcome.CONFIRMED)).count();
  }

  private void slowBothLinks() {
    cluster.delayAppendsTo(0);
    cluster.delayAppendsTo(1);
  }

  @Test
  void burstFollowsThePaceOfANarrowLink() {
    slowBothLinks();
    List<RecordingWaiter> burst = burst(20, 0, LARGE);
    for (int delivered = 0; delivered < 10; delivered++) {
      assertThat(confirmed(burst)).isEqualTo(delivered + 1);
      cluster.run(LINK_TIMEOUT_NANOS / 5);
      cluster.deliverOldestAppendTo(0);
    }
    RecordingWaiter other = cluster.write(1, LATE, put("other"));
    cluster.deliverOldestAppendTo(0);
    cluster.deliverOldestAppendTo(0);
    assertThat(other.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void smallValuesAddUp() {
    slowBothLinks();
    List<RecordingWaiter> burst = burst(900, 0, 100);
    assertThat(confirmed(burst)).isBetween(300L, 700L);
    cluster.resumeAppendsTo(0);
    assertThat(confirmed(burst)).isEqualTo(900);
  }

  @Test
  void followerThatTheDefaultQuorumDoesNotNeedSlowsNothing() {
    cluster.delayAppendsTo(1);
    assertThat(confirmed(burst(50, 0, LARGE))).isEqualTo(50);
  }

  @Test
  void quorumOfOneWaitsIfTheDefaultIsTwo() {
    cluster.setDefaultQuorum(2);
    cluster.delayAppendsTo(1);
    List<RecordingWaiter> burst = burst(20, 1, LARGE);
    assertThat(confirmed(burst)).isOne();
    cluster.resumeAppendsTo(1);
    assertThat(confirmed(burst)).isEqualTo(20);
  }

  @Test
  void queuedWritesKeepThePaceWhenTheDefaultChanges() {
    cluster.delayAppendsTo(1);
    cluster.setDefaultQuorum(2);
    long before = leader.lastVersion();
    burst(50, 2, LARGE);
    assertThat(leader.lastVersion() - before).isOne();
    cluster.setDefaultQuorum(1);
    cluster.run(TICK);
    assertThat(leader.lastVersion() - before).isLessThan(5);
  }

  @Test
  void nothingWaitsIfTheDefaultIsZero() {
    cluster.setDefaultQuorum(0);
    slowBothLinks();
    assertThat(confirmed(burst(20, 0, LARGE))).isEqualTo(20);
  }

  @Test
  void nothingWaitsOnceTheFollowersAreLost() {
    cluster.kill(0);
    cluster.kill(1);
    List<RecordingWaiter> burst = burst(20, 0, LARGE);
    cluster.run(LINK_TIMEOUT_NANOS + TICK);
    assertThat(confirmed(burst)).isEqualTo(20);
    assertThat(confirmed(burst(20, 0, LARGE))).isEqualTo(20);
  }

  @Test
  void smallerQuorumKeepsThePaceOfItsOwnFollowersWhileTheDefaultIsLost() {
    cluster.setDefaultQuorum(2);
    cluster.kill(1);
    cluster.run(2 * LINK_TIMEOUT_NANOS);
    cluster.delayAppendsTo(0);
    List<RecordingWaiter> burst = burst(20, 1, LARGE);
    assertThat(cluster.delayedAppendsTo(0)).isOne();
    cluster.resumeAppendsTo(0);
    assertThat(confirmed(burst)).isEqualTo(20);
  }

  @Test
  void nothingWaitsForAFollowerThatMakesNoProgress() {
    cluster.setDefaultQuorum(2);
    cluster.delayAppendsTo(1);
    List<RecordingWaiter> burst = burst(20, 1, LARGE);
    cluster.run(3 * LINK_TIMEOUT_NANOS);
    assertThat(confirmed(burst)).isEqualTo(20);
    assertThat(confirmed(burst(20, 1, LARGE))).isEqualTo(20);
  }

  @Test
  void diskWithLongFsyncsTakesMoreWithEachOne() {
    cluster.setDefaultQuorum(2);
    cluster.reportDiskSpeed(1, DiskSpeed.SLOW);
    cluster.delayAppendsTo(1);
    List<RecordingWaiter> burst = burst(200, 1, LARGE / 2);
    long delivered = 0;
    for (int fsync = 0; fsync < 12; fsync++) {
      long sent = confirmed(burst);
      cluster.run(LINK_TIMEOUT_NANOS * 3 / 4);
      for (; delivered < sent; delivered++) {
        cluster.deliverOldestAppendTo(1);
      }
    }
    assertThat(confirmed(burst)).isEqualTo(200);
  }

  @Test
  void diskWithLittleBandwidthKeepsAShortQueue() {
    cluster.setDefaultQuorum(2);
    cluster.reportDiskSpeed(1, DiskSpeed.SLOW);
    cluster.delayAppendsTo(1);
    List<RecordingWaiter> burst = burst(100, 1, LARGE);
    for (int delivered = 0; delivered < 50; delivered++) {
      assertThat(confirmed(burst) - delivered).isBetween(1L, 3L);
      cluster.run(LINK_TIMEOUT_NANOS / 3);
      cluster.deliverOldestAppendTo(1);
    }
  }

  @Test
  void wideLinkTakesMoreWithEachRoundTrip() {
    slowBothLinks();
    List<RecordingWaiter> burst = burst(200, 0, LARGE / 2);
    long delivered = 0;
    for (int roundTrip = 0; roundTrip < 10; roundTrip++) {
      cluster.run(4 * TICK);
      for (long sent = confirmed(burst); delivered < sent; delivered++) {
        cluster.deliverOldestAppendTo(0);
      }
    }
    assertThat(confirmed(burst)).isEqualTo(200);
  }

  @Test
  void writesInTheirInjectedDelayDoNotCount() {
    cluster.leader.flow().setInjectedDelay(0, LINK_TIMEOUT_NANOS / 2);
    slowBothLinks();
    assertThat(confirmed(burst(20, 0, LARGE))).isEqualTo(20);
    cluster.run(LINK_TIMEOUT_NANOS * 3 / 4);
    assertThat(confirmed(burst(1, 0, LARGE))).isZero();
  }

  @Test
  void defaultWritesOfOthersDoNotHoldASmallWrite() {
    slowBothLinks();
    burst(20, 1, LARGE);
    assertThat(confirmed(burst(10, 0, 100))).isEqualTo(10);
  }

  @Test
  void heldWriteTimesOutWithoutAVersion() {
    slowBothLinks();
    burst(1, 0, LARGE);
    RecordingWaiter held = cluster.write(0, 2 * TICK, put("a"));
    cluster.run(3 * TICK);
    assertThat(held.refusals).extracting(Refusal::kind).containsExactly(Refusal.Kind.QUEUE_TIMEOUT);
    assertThat(leader.lastVersion()).isOne();
  }

  @Test
  void laterWriteOfTheSameConnectionKeepsItsPlace() {
    slowBothLinks();
    cluster.connection = 7;
    burst(2, 0, LARGE);
    RecordingWaiter later = cluster.write(1, LATE, delete("bulk"));
    assertThat(leader.lastVersion()).isOne();
    cluster.resumeAppendsTo(0);
    assertThat(later.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.shows("bulk")).isFalse();
  }

  @Test
  void renewalsAndExpiryPassHeldWrites() {
    cluster.write(0, LATE, new Change(Key.of("lock"), new byte[1], Condition.NONE, 60_000));
    cluster.write(0, LATE, new Change(Key.of("brief"), new byte[1], Condition.NONE, 20));
    slowBothLinks();
    burst(5, 0, LARGE);
    var renewal = new Change(Key.of("lock"), null, Condition.NONE, 60_000);
    assertThat(cluster.write(0, LATE, renewal).outcomes).containsExactly(Outcome.CONFIRMED);
    cluster.run(5 * TICK);
    assertThat(cluster.shows("brief")).isFalse();
  }

  @Test
  void heldWritesLeaveHalfOfTheQueueToOthers() {
    slowBothLinks();
    burst(1, 0, LARGE);
    assertThat(burst(MAX_QUEUED, 0, 1))
        .flatMap(write -> write.refusals)
        .extracting(Refusal::kind)
        .hasSize(MAX_QUEUED / 2)
        .containsOnly(Refusal.Kind.TOO_MANY_WAITING);
  }

  @Test
  void burstThatWaitsForConditionsIsRefused() {
    slowBothLinks();
    burst(1, 0, LARGE);
    var waiter = new RecordingWaiter();
    var request =
        TestRequests.write(
            List.of(put("a", new Condition(null, EntityTags.ANY))), null, 0, LATE, waiter);
    var options = new WaitingWrite.Options(0, LATE, LATE, TICK, LATE);
    cluster
        .leader
        .clients()
        .enqueue(new WaitingWrite(request, options, Writes.IGNORING_LISTENER), cluster.nowNanos());
    assertThat(waiter.refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_MANY_WAITING);
  }

  @Test
  void burstWithAShortTimeoutStaysOffTheLinksWhileOtherWritesPass() {
    slowBothLinks();
    List<RecordingWaiter> burst = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      burst.add(cluster.write(1, MILLI, value(LARGE)));
      cluster.run(TICK);
    }
    assertThat(burst)
        .flatMap(write -> write.refusals)
        .extracting(Refusal::kind)
        .hasSize(19)
        .containsOnly(Refusal.Kind.QUEUE_TIMEOUT);
    cluster.write(1, LINK_TIMEOUT_NANOS / 2, put("other"));
    assertThat(leader.lastVersion()).isEqualTo(2);
  }

  @Test
  void releaseAtARevisionPassesHeldWritesUnlessNothingWouldSlowItDown() {
    cluster.write(0, LATE, new Change(Key.of("lock"), new byte[1], Condition.NONE, 60_000));
    slowBothLinks();
    burst(5, 0, LARGE);
    var release = new Change(Key.of("lock"), null, new Condition(EntityTags.ANY, null), 0);
    var waiter = new RecordingWaiter();
    long before = cluster.leader.state().lastVersion();

    cluster
        .leader
        .clients()
        .propose(
            new WriteRequest(
                List.of(release), null, 0, /* skipsLog= */ true, LATE, waiter, 1, null),
            cluster.nowNanos());
    assertThat(cluster.leader.state().lastVersion()).isEqualTo(before);
    cluster
        .leader
        .clients()
        .propose(
            new WriteRequest(
                List.of(release), null, 0, /* skipsLog= */ false, LATE, waiter, 1, null),
            cluster.nowNanos());
    assertThat(cluster.leader.state().lastVersion()).isEqualTo(before + 1);
  }
}
