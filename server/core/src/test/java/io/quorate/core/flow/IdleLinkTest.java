package io.quorate.core.flow;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Cores;
import io.quorate.core.ScriptedCluster;
import io.quorate.core.data.Key;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How much of a burst goes on the link of a single follower at once, after idle time. */
final class IdleLinkTest {

  private static final int VALUE_BYTES = 100_000;
  private static final long ROUND_TRIP_NANOS = LINK_TIMEOUT_NANOS / 25;

  private final ScriptedCluster cluster =
      new ScriptedCluster(
          1,
          new TestLimits()
              .window(16_384, 32 << 20)
              .backlogBytes(64 << 20)
              .pendingBytes(64 << 20)
              .waitingWrites(1_000));

  @BeforeEach
  void delayTheLink() {
    cluster.delayAppendsTo(0);
  }

  /** Waits, writes this many values, and returns how many are on the link. */
  private int burst(int values, int quorum) {
    cluster.run(3 * LINK_TIMEOUT_NANOS);
    var upload = new Change(Key.of("bulk"), new byte[VALUE_BYTES], Condition.NONE, 0);
    for (int i = 0; i < values; i++) {
      cluster.write(quorum, LATE, upload);
    }
    return cluster.delayedAppendsTo(0);
  }

  private void deliverOnAWideLink() {
    while (cluster.delayedAppendsTo(0) > 0) {
      int sent = cluster.delayedAppendsTo(0);
      cluster.run(ROUND_TRIP_NANOS);
      for (; sent > 0; sent--) {
        cluster.deliverOldestAppendTo(0);
      }
    }
  }

  private void deliverOnANarrowLink() {
    while (cluster.delayedAppendsTo(0) > 0) {
      cluster.run(LINK_TIMEOUT_NANOS / 5);
      cluster.deliverOldestAppendTo(0);
    }
  }

  private void prove(int values) {
    assertThat(burst(values, 1)).isOne();
    deliverOnAWideLink();
  }

  @Test
  void burstThatTheLinkHasDeliveredLeavesAtOnce() {
    prove(10);
    for (int write = 0; write < 100; write++) {
      cluster.write(1, LATE, put("light"));
      deliverOnAWideLink();
    }
    assertThat(burst(15, 1)).isEqualTo(10);
    deliverOnAWideLink();
    assertThat(burst(15, 1)).isEqualTo(15);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void burstIsLimitedToTwoMebibytes(int quorum) {
    prove(50);
    burst(50, 1);
    deliverOnAWideLink();
    assertThat(burst(50, quorum)).isEqualTo((2 << 20) / VALUE_BYTES);
  }

  @Test
  void linkThatWasAlwaysNarrowGetsNoBurst() {
    for (int round = 0; round < 3; round++) {
      assertThat(burst(20, 1)).isOne();
      deliverOnANarrowLink();
    }
  }

  @Test
  void linkThatHasBecomeNarrowGetsOneBurst() {
    prove(10);
    assertThat(burst(30, 1)).isEqualTo(10);
    for (int delivered = 0; delivered < 12; delivered++) {
      cluster.run(LINK_TIMEOUT_NANOS / 5);
      cluster.deliverOldestAppendTo(0);
    }
    assertThat(cluster.delayedAppendsTo(0)).isBetween(1, 2);
    deliverOnANarrowLink();
    assertThat(burst(30, 1)).isOne();
  }

  @Test
  void fullLinkThatIsFreeForAMomentGetsNoBurst() {
    burst(30, 1);
    cluster.run(LINK_TIMEOUT_NANOS);
    cluster.deliverOldestAppendTo(0);
    cluster.run(ROUND_TRIP_NANOS / 2);
    cluster.deliverOldestAppendTo(0);
    cluster.run(ROUND_TRIP_NANOS / 2);
    assertThat(cluster.delayedAppendsTo(0)).isOne();
  }

  @Test
  void linkThatOtherTrafficFillsGetsNoBurstUntilItIsFreeAgain() {
    prove(10);
    cluster.heartbeatDelayNanos = LINK_TIMEOUT_NANOS / 10;
    assertThat(burst(10, 1)).isOne();
    cluster.heartbeatDelayNanos = 0;
    deliverOnAWideLink();
    assertThat(burst(10, 1)).isEqualTo(10);
  }

  @Test
  void newSessionHasProvenNothing() {
    prove(10);
    cluster.failLinkTo(0);
    assertThat(burst(10, 1)).isOne();
    assertThat(Cores.leaderOf(cluster.leader).followers().streaming()).isOne();
  }
}
