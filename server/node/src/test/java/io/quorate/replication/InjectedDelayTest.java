package io.quorate.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.netty.channel.EventLoop;
import io.quorate.cluster.Settings;
import io.quorate.core.TestRequests;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteResult;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.NodeStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A real leader's links over loopback, with an injected delay. Each node has its own loop. */
class InjectedDelayTest {

  private static final long MIN_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
  private static final long MAX_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
  private static final int WRITES = 400;
  private static final long SEED = 20_240_607;
  private static final Duration LIMIT = Duration.ofSeconds(30);

  /** The histogram of round trips keeps three digits. */
  private static final double ROUNDING = 1.001;

  @AutoClose private final TestLoops loops = new TestLoops(3);
  private final EventLoop loopOfOne = loops.next();
  private final EventLoop loopOfOther = loops.next();
  private final RecordingFollower one = new RecordingFollower(loopOfOne, 1);
  private final RecordingFollower other = new RecordingFollower(loopOfOther, 2);
  private final AtomicInteger confirmed = new AtomicInteger();
  private final long[] submittedNanos = new long[WRITES + 1];
  private @Nullable LeaderReplica leader;

  private void start(long minDelayNanos, long maxDelayNanos) {
    Settings settings = new Settings(2, minDelayNanos, maxDelayNanos, LIMIT.toNanos());
    LoopbackNode leading = loops.node("leader", SEED).lead(List.of(one.node, other.node), settings);
    await().until(leading::serves);
    leader = leading.leader();
    await().until(() -> one.node.isCaughtUp() && other.node.isCaughtUp());
  }

  /** Starts a write that needs both followers. */
  private void write(int version) {
    submittedNanos[version] = System.nanoTime();
    Objects.requireNonNull(leader)
        .write(
            TestRequests.write(
                Key.of("k" + version % 10),
                new byte[] {1},
                Condition.NONE,
                2,
                System.nanoTime() + LIMIT.toNanos(),
                new Counter()));
  }

  private void awaitConfirmed(int writes) {
    await().atMost(LIMIT).until(() -> confirmed.get() == writes);
  }

  private void writeAllWithRandomDelays() {
    start(MIN_DELAY_NANOS, MAX_DELAY_NANOS);
    for (int version = 1; version <= WRITES; version++) {
      write(version);
    }
    awaitConfirmed(WRITES);
  }

  @Test
  void laterWritesOvertakeEarlierOnesOnOneLink() {
    writeAllWithRandomDelays();
    assertThat(overtakings(one.arrivals)).isGreaterThan(WRITES / 10);
    assertThat(overtakings(other.arrivals)).isGreaterThan(WRITES / 10);
    assertThat(Objects.requireNonNull(leader).store().keys()).isEqualTo(10);
  }

  @Test
  void orderedArrivalsCountAsNoOvertaking() {
    assertThat(overtakings(List.of(1L, 2L, 3L))).isZero();
  }

  /**
   * Compares only consecutive writes: the order of distant ones also depends on when they were
   * started, which is the same for both followers.
   */
  @Test
  void delaysOfTwoFollowersAreIndependent() {
    writeAllWithRandomDelays();
    List<Double> orderAtOne = orderOfNeighbours(one);
    assertThat(correlation(orderAtOne, orderOfNeighbours(other))).isBetween(-0.25, 0.25);
    assertThat(correlation(orderAtOne, orderAtOne)).isGreaterThan(0.99);
  }

  @Test
  void noWriteArrivesBeforeTheMinimumDelay() {
    writeAllWithRandomDelays();
    for (int version = 1; version <= WRITES; version++) {
      long arrived = one.arrivedNanos.getOrDefault((long) version, 0L);
      assertThat(arrived - submittedNanos[version]).isGreaterThanOrEqualTo(MIN_DELAY_NANOS);
    }
  }

  @Test
  void followerThatAcknowledgesLastCompletesTheQuorumOfAll() {
    start(MIN_DELAY_NANOS, MIN_DELAY_NANOS);
    writeWhileBlocked(1, loopOfOne);
    writeWhileBlocked(2, loopOfOther);
    writeWhileBlocked(3, loopOfOther);
    List<NodeStatus.QuorumCompletions> completions = Objects.requireNonNull(status().completions());
    assertThat(completions).hasSize(1);
    NodeStatus.QuorumCompletions ofBoth = completions.get(0);
    assertThat(ofBoth.required()).isEqualTo(2);
    assertThat(ofBoth.writes()).isEqualTo(3);
    assertThat(ofBoth.followers())
        .containsExactly(
            new NodeStatus.QuorumCompletions.Completed("f1", 1),
            new NodeStatus.QuorumCompletions.Completed("f2", 2));
  }

  /** Blocks one follower's loop until the other follower has acknowledged the write. */
  private void writeWhileBlocked(int version, EventLoop loop) {
    CompletableFuture<Void> blocked = new CompletableFuture<>();
    CompletableFuture<Void> released = new CompletableFuture<>();
    loop.execute(
        () -> {
          blocked.complete(null);
          released.join();
        });
    try {
      blocked.join();
      write(version);
      await()
          .until(
              () ->
                  Objects.requireNonNull(status().followers()).stream()
                      .anyMatch(follower -> follower.acknowledgedVersion() == version));
    } finally {
      released.complete(null);
    }
    awaitConfirmed(version);
  }

  /** The delay and the round trip follow one another, so both fit into the time of the write. */
  @Test
  void roundTripsExcludeTheInjectedDelay() {
    start(MAX_DELAY_NANOS, MAX_DELAY_NANOS);
    write(1);
    awaitConfirmed(1);
    double restMicros = (System.nanoTime() - submittedNanos[1] - MAX_DELAY_NANOS) / 1e3;
    assertThat(status().followers())
        .hasSize(2)
        .allSatisfy(
            follower -> {
              assertThat(follower.roundTrip().count()).isOne();
              assertThat(follower.roundTrip().maxMicros()).isBetween(1.0, ROUNDING * restMicros);
            });
  }

  private NodeStatus status() {
    return Objects.requireNonNull(leader).status().toCompletableFuture().join();
  }

  /** For each version but the last: 1 if it arrived before the next version, otherwise -1. */
  private static List<Double> orderOfNeighbours(RecordingFollower follower) {
    List<Double> order = new ArrayList<>();
    for (long version = 1; version < WRITES; version++) {
      boolean inOrder = follower.arrivals.indexOf(version) < follower.arrivals.indexOf(version + 1);
      order.add(inOrder ? 1.0 : -1.0);
    }
    return order;
  }

  private static long overtakings(List<Long> arrivals) {
    long newest = 0;
    long overtaken = 0;
    for (long version : arrivals) {
      overtaken += version < newest ? 1 : 0;
      newest = Math.max(newest, version);
    }
    return overtaken;
  }

  /** Pearson's correlation coefficient. */
  private static double correlation(List<Double> xs, List<Double> ys) {
    double meanX = xs.stream().mapToDouble(x -> x).average().orElseThrow();
    double meanY = ys.stream().mapToDouble(y -> y).average().orElseThrow();
    double covariance = 0;
    double varianceX = 0;
    double varianceY = 0;
    for (int i = 0; i < xs.size(); i++) {
      double x = xs.get(i) - meanX;
      double y = ys.get(i) - meanY;
      covariance += x * y;
      varianceX += x * x;
      varianceY += y * y;
    }
    return covariance / Math.sqrt(varianceX * varianceY);
  }

  private final class Counter implements Waiter {
    @Override
    public void completed(WriteResult write, Outcome outcome) {
      if (outcome == Outcome.CONFIRMED) {
        confirmed.incrementAndGet();
      }
    }

    @Override
    public void refused(Refusal refusal) {}
  }
}
