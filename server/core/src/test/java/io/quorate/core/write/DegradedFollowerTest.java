package io.quorate.core.write;

import static io.quorate.core.ScriptedCluster.LATE;
import static io.quorate.core.ScriptedCluster.LINK_TIMEOUT_NANOS;
import static io.quorate.core.ScriptedCluster.MILLI;
import static io.quorate.core.ScriptedCluster.delete;
import static io.quorate.core.ScriptedCluster.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.ScriptedCluster;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Waiter.Outcome;
import io.quorate.core.message.DiskSpeed;
import io.quorate.core.state.TestLimits;
import org.junit.jupiter.api.Test;

/** What a leader admits while one of its two followers is degraded. No snapshot ever arrives. */
final class DegradedFollowerTest {
  private static final int DEGRADED = 1;
  private static final long TICK = 10 * MILLI;
  private static final long NOTICED_NANOS = 3 * LINK_TIMEOUT_NANOS;
  private static final int STORE_BYTES = 32_000;

  private final ScriptedCluster cluster =
      new ScriptedCluster(2, new TestLimits().storeBytes(STORE_BYTES).backlogBytes(1_000));

  /** Leaves the follower with an unfinished snapshot of this many keys. */
  private void beginSnapshot(int keys) {
    for (int key = 0; key < keys; key++) {
      cluster.write(1, LATE, put("old" + key));
    }
    cluster.restartEmpty(DEGRADED);
    cluster.run(NOTICED_NANOS);
  }

  @Test
  void writeThatNeedsTheFollowerIsRefusedWhileAnotherIsOverdue() {
    cluster.delayAppendsTo(DEGRADED);
    var early = cluster.write(2, LATE, put("early"));
    cluster.run(NOTICED_NANOS);
    assertThat(cluster.write(2, LATE, put("late")).refusals)
        .extracting(Refusal::reason)
        .containsExactly(
            "w=2 was requested, but only 1 follower is connected, besides 1 that lags");
    cluster.resumeAppendsTo(DEGRADED);
    assertThat(early.outcomes).containsExactly(Outcome.CONFIRMED);
    assertThat(cluster.write(2, LATE, put("late")).outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writeWaitsForAFollowerThatHasJustReturned() {
    cluster.kill(DEGRADED);
    cluster.write(1, LATE, put("missed"));
    cluster.run(NOTICED_NANOS);
    cluster.delayAppendsTo(DEGRADED);
    cluster.revive(DEGRADED);
    cluster.run(LINK_TIMEOUT_NANOS);
    var write = cluster.write(2, LATE, put("a"));
    cluster.resumeAppendsTo(DEGRADED);
    assertThat(write.outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void stallingDiskStillConfirmsWritesWhileNoneIsOverdue() {
    cluster.reportDiskSpeed(DEGRADED, DiskSpeed.STALLING);
    cluster.run(NOTICED_NANOS);
    assertThat(cluster.write(2, LATE, put("a")).outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void writePassesALongSnapshot() {
    beginSnapshot(50);
    assertThat(cluster.write(2, LATE, put("a")).outcomes).containsExactly(Outcome.CONFIRMED);
  }

  @Test
  void snapshotExcusesNoWriteOnAStallingDisk() {
    cluster.reportDiskSpeed(DEGRADED, DiskSpeed.STALLING);
    beginSnapshot(50);
    assertThat(cluster.write(2, LATE, put("a")).refusals)
        .extracting(Refusal::kind)
        .containsExactly(Refusal.Kind.TOO_FEW_CONNECTED);
  }

  @Test
  void tombstonesForASnapshotTakeNoSpaceFromClients() {
    cluster.delayAppendsTo(DEGRADED);
    beginSnapshot(295);
    long largestBytes = 0;
    for (int key = 0; key < 200; key++) {
      assertThat(cluster.write(1, LATE, put("job" + key)).refusals).isEmpty();
      assertThat(cluster.write(1, LATE, delete("job" + key)).refusals).isEmpty();
      largestBytes = Math.max(largestBytes, cluster.leader.store().sizeBytes());
      cluster.run(TICK);
    }
    assertThat(largestBytes).isBetween(STORE_BYTES + 1L, STORE_BYTES + STORE_BYTES / 32L);
  }
}
