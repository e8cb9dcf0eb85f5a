package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.follower.Follower;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.kv.Waiter;
import io.quorate.core.leader.Leader;
import io.quorate.core.message.Append;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import io.quorate.core.store.EntityTags;
import io.quorate.core.view.FollowerState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A leader and one follower that exchange messages without delay, one at a time. */
final class SnapshotUnderWritesTest extends NoOpOutbox {

  private static final int KEYS = 400;

  private final LeaderLimits limits =
      new TestLimits()
          .backlogBytes(2_000)
          .pendingBytes(100_000)
          .window(8, 4_000)
          .chunkBytes(200)
          .linkTimeoutNanos(1_000)
          .heartbeatNanos(10, 100)
          .make();
  private final ArrayDeque<Runnable> messages = new ArrayDeque<>();
  private final NodeState followerState = new NodeState(1 << 20);
  private final Follower follower =
      new Follower(new ProcessIdentity(1, 1), followerState, 1, 0, 0, 0);
  private final Leader leader =
      Cores.leaderRole(new ProcessIdentity(8, 8), List.of("f0", "f1"), 1, limits, this);
  private boolean reachable = true;
  private boolean losesAppends;
  private final List<Key> sentKeys = new ArrayList<>();
  private int snapshots;
  private int chunks;
  private @Nullable SnapshotChunk lastChunk;
  private int maxChunks = 1;

  @Override
  public int maxChunksInFlight(int index) {
    return maxChunks;
  }

  @Override
  public void heartbeat(int index, long heartbeatNumber, Heartbeat heartbeat) {
    if (index == 0 && reachable) {
      messages.add(
          () -> leader.onHeartbeatReply(0, heartbeatNumber, follower.onHeartbeat(heartbeat, 1), 1));
    }
  }

  @Override
  public void append(int index, ProcessIdentity process, List<Mutation> write) {
    Append append = leader.replicator().newAppendRequest(process, write);
    if (!losesAppends) {
      messages.add(() -> leader.replicator().onAppendReply(0, follower.onAppend(append, 1), 1));
    }
  }

  @Override
  public void snapshot(int index, SnapshotChunk chunk) {
    snapshots += chunk.number() == 0 ? 1 : 0;
    chunks++;
    lastChunk = chunk;
    chunk.mutations().forEach(mutation -> sentKeys.add(mutation.key()));
    messages.add(() -> leader.onSnapshotReply(0, chunk, follower.onSnapshot(chunk, 1), 1));
  }

  private void write(int key) {
    write(key, Condition.NONE);
  }

  private void write(int key, Condition condition) {
    leader
        .writes()
        .propose(
            TestRequests.write(
                Key.of("key" + key),
                new byte[30],
                condition,
                0,
                1_000,
                new Writes.RecordingWaiter()),
            1);
  }

  private void deliver(int count) {
    for (int i = 0; i < count && !messages.isEmpty(); i++) {
      messages.remove().run();
    }
  }

  private void fallBehind() {
    leader.tick(0);
    messages.remove().run();
    assertThat(leader.servingState().isServing()).isTrue();
    messages.clear();
    for (int key = 0; key < KEYS; key++) {
      write(key);
    }
    leader.tick(1);
    deliver(1);
  }

  @Test
  void chunksInFlightGrowToTheWindowAndResumeAfterAReset() {
    maxChunks = 4;
    fallBehind();
    while (chunks < 20) {
      messages.remove().run();
    }
    assertThat(messages).hasSize(4);

    messages.clear();
    leader.tick(2_000);
    leader.tick(2_100);
    deliver(100_000);
    assertThat(snapshots).isOne();
    assertThat(followerState.store().keys()).isEqualTo(KEYS);
    assertThat(followerState.head().appliedVersion()).isEqualTo(KEYS);
  }

  @Test
  void snapshotDoesNotContinueTheChunksOfAnEarlierAttempt() {
    fallBehind();
    while (chunks < 1) {
      messages.remove().run();
    }
    follower.onSnapshot(Objects.requireNonNull(lastChunk), 1);
    messages.clear();
    leader.tick(2_000);
    // The leader drops tombstones that the first attempt needs, and so begins a second one.
    for (int key = 0; key < KEYS / 2; key++) {
      var delete =
          TestRequests.write(Key.of("key" + key), null, Condition.NONE, 0, 1_000, Waiter.NONE);
      leader.writes().propose(delete, 1);
    }
    leader.tick(2_001);
    leader.tick(2_100);
    deliver(1);
    assertThat(snapshots).isEqualTo(2);

    messages.clear();
    leader.tick(4_000);
    leader.tick(4_100);
    deliver(100_000);

    assertThat(snapshots).isEqualTo(3);
    assertThat(followerState.store().keys()).isEqualTo(KEYS / 2);
  }

  /** While one snapshot is sent, writes add up to several times the backlog and the window. */
  @Test
  void oneSnapshotSufficesWhileWritesContinue() {
    fallBehind();
    assertOneSnapshotSuffices();
  }

  @Test
  void writesThatWaitForTheSnapshotDoNotHoldUpOthers() {
    fallBehind();
    while (snapshots == 0) {
      messages.remove().run();
    }
    var exists = new Condition(EntityTags.ANY, null);
    write(KEYS - 1, exists);
    write(0);
    write(KEYS - 2, exists);
    assertOneSnapshotSuffices();
  }

  @Test
  void snapshotWithATransactionAlsoHasWhatThatRead() {
    assertTransactionArrivesWithItsSource(/* interrupted= */ false);
  }

  @Test
  void resumedSnapshotWithATransactionAlsoHasWhatThatRead() {
    assertTransactionArrivesWithItsSource(/* interrupted= */ true);
  }

  private void assertTransactionArrivesWithItsSource(boolean interrupted) {
    Key source = keyOfAChunkInFlight();
    Key dependent =
        IntStream.range(0, KEYS)
            .mapToObj(i -> Key.of("key" + i))
            .filter(key -> !sentKeys.contains(key))
            .reduce((first, last) -> last)
            .orElseThrow();
    losesAppends = true;
    if (interrupted) {
      messages.clear();
      leader.tick(2_000);
    }

    propose(put(source));
    propose(Change.of(Operation.Basic.DEPEND, source, Condition.NONE), put(dependent));
    if (interrupted) {
      leader.tick(2_100);
    }
    deliver(100_000);
    assertThat(versionOnFollower(dependent)).isEqualTo(KEYS + 2);
    assertThat(versionOnFollower(source)).isEqualTo(KEYS + 1);
  }

  private Key keyOfAChunkInFlight() {
    fallBehind();
    while (chunks < 20) {
      messages.remove().run();
    }
    return sentKeys.get(sentKeys.size() - 1);
  }

  private static Change put(Key key) {
    return new Change(key, new byte[30], Condition.NONE, 0);
  }

  private void propose(Change... changes) {
    leader
        .writes()
        .propose(
            TestRequests.write(List.of(changes), null, 0, 1_000, new Writes.RecordingWaiter()), 1);
  }

  private long versionOnFollower(Key key) {
    return Objects.requireNonNull(followerState.store().newest(key)).version();
  }

  private void assertOneSnapshotSuffices() {
    int writes = 0;
    while (followerState.head().appliedVersion() < KEYS) {
      for (int i = 0; i < 3; i++) {
        write(writes % KEYS);
        writes++;
      }
      deliver(5);
      assertThat(writes).isLessThan(10_000);
    }
    deliver(100_000);
    assertThat(snapshots).isOne();
    assertThat(chunks).isGreaterThan(50);
    assertThat((long) writes * 100).isGreaterThan(4 * limits.backlogBytes());
    assertThat(followerState.head().appliedVersion()).isEqualTo(leader.lastVersion());
    assertThat(leader.followers().views(1).get(0).state()).isEqualTo(FollowerState.STREAMING);
  }
}
