package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.Refusal;
import io.quorate.core.follower.Follower;
import io.quorate.core.kv.Condition;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.HeapRegions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a full store accepts, and what it drops. */
final class FullStoreTest {

  private static final long SECOND = 1_000_000_000;
  private static final ProcessIdentity LEADER = new ProcessIdentity(1, 1);
  private static final int STORE_BYTES = 2_000;
  private static final int TOMBSTONES = 5;

  private long nowNanos;

  private static LeaderLimits limits(int tombstones) {
    return new TestLimits()
        .storeBytes(STORE_BYTES)
        .tombstones(tombstones)
        .receipts(9, 60)
        .linkTimeoutNanos(SECOND)
        .heartbeatNanos(1, 1)
        .make();
  }

  /** A leader with two followers, of which only the first has ever responded. */
  private Leader leader(LeaderLimits limits) {
    HeartbeatOutbox outbox = new HeartbeatOutbox();
    Leader leader = Cores.leaderRole(LEADER, List.of("one", "other"), 1, limits, outbox);
    Follower one = new Follower(new ProcessIdentity(7, 7), new NodeState(1 << 20), 1, 0, 0, 0);
    for (int round = 0; round < 6; round++) {
      leader.tick(nowNanos++);
      outbox.deliver(leader, List.of(one), nowNanos);
    }
    assertThat(leader.servingState().isServing()).isTrue();
    return leader;
  }

  private Writes.RecordingWaiter write(Leader leader, String key, int valueBytes) {
    Writes.RecordingWaiter waiter = new Writes.RecordingWaiter();
    byte[] value = valueBytes < 0 ? null : new byte[valueBytes];
    leader
        .writes()
        .propose(
            TestRequests.write(Key.of(key), value, Condition.NONE, 0, nowNanos + SECOND, waiter),
            nowNanos);
    return waiter;
  }

  private Writes.RecordingWaiter delete(Leader leader, String key) {
    return write(leader, key, -1);
  }

  @Test
  void fullStoreRefusesDeletesOfAbsentKeysAndCountsThemInTheReason() {
    Leader leader = leader(limits(1_000));
    write(leader, "held", 100);
    int accepted = 0;
    while (delete(leader, "absent" + accepted).refusals.isEmpty()) {
      accepted++;
    }
    Refusal refusal = write(leader, "new", 1).refusals.get(0);
    assertThat(refusal.kind()).isEqualTo(Refusal.Kind.STORE_FULL);
    assertThat(refusal.reason()).contains(accepted + " deletes that not all followers have");
    assertThat(delete(leader, "held").refusals).as("frees capacity").isEmpty();
  }

  @Test
  void fullStoreCollectsTombstonesBeforeItRefusesWrites() {
    Leader leader = leader(limits(1_000));
    for (int i = 0; i < 100; i++) {
      assertThat(write(leader, "key" + i, 10).refusals).isEmpty();
      assertThat(delete(leader, "key" + i).refusals).isEmpty();
      leader.tick(nowNanos++);
    }
    assertThat(leader.store().tombstones()).isPositive();
  }

  @Test
  void recoveryDropsTombstonesBeyondTheLimit() {
    NodeState state = new NodeState(1 << 20);
    Replay replay = state.replay(limits(TOMBSTONES));
    replay.entered(new EpochState(new Leadership(1, 1), 0, false, false, List.of()));
    for (int version = 1; version <= 100; version++) {
      replay.stored(new Mutation(Key.of("key" + version), null, 1, version));
      assertThat(state.store().tombstones()).isLessThanOrEqualTo(TOMBSTONES);
    }
    state.attach(Disk.NONE);
    assertThat(state.appliedVersion()).isEqualTo(100);
    assertThat(state.tombstoneFloor())
        .as("a follower behind this version needs a full snapshot")
        .isGreaterThan(90);
  }

  @Test
  void followerRefusesAppendsBeyondItsStoreLimit() {
    ProcessIdentity process = new ProcessIdentity(7, 7);
    Leadership leadership = new Leadership(1, 1);
    Follower small =
        new Follower(process, new NodeState(1 << 20, STORE_BYTES, HeapRegions.NONE), 1, 0, 0, 0);
    small.onHeartbeat(Cores.heartbeat(leadership, process), 0);
    assertThat(append(small, leadership, process, 1, 1_000)).isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(append(small, leadership, process, 2, 1_000)).isEqualTo(Reply.Verdict.FULL);
    Mutation again = new Mutation(Key.of("key1"), new byte[1_000], 1, 2);
    assertThat(small.onAppend(new Append(leadership, process, 0, 0, List.of(again)), 1).verdict())
        .as("replaces a value of the same size")
        .isEqualTo(Reply.Verdict.ACCEPTED);
  }

  private static Reply.Verdict append(
      Follower follower,
      Leadership leadership,
      ProcessIdentity process,
      long version,
      int valueBytes) {
    Mutation put = new Mutation(Key.of("key" + version), new byte[valueBytes], 1, version);
    return follower.onAppend(new Append(leadership, process, 0, 0, List.of(put)), 1).verdict();
  }
}
