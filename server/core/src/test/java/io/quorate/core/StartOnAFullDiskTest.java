package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Membership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.message.Heartbeat;
import io.quorate.core.message.HeartbeatReply;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.LeaderLimits;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.Replay;
import io.quorate.core.state.TestLimits;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The last leader restarts on a disk that is too full to record its next epoch. */
final class StartOnAFullDiskTest {

  private static final long TIMEOUT_NANOS = 1_000;
  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 2);
  private static final Leadership LED = new Leadership(1, 11);
  private static final Key KEY = Key.of("key");
  private static final LeaderLimits LIMITS =
      new TestLimits().linkTimeoutNanos(TIMEOUT_NANOS).heartbeatNanos(10, 10).make();

  private final FullDisk disk = new FullDisk();
  private final LatestHeartbeat heartbeats = new LatestHeartbeat();

  private Node start(String... urls) {
    Membership members = new Membership(List.of(urls), 0, 0, 0, 0);
    NodeState state = new NodeState(1 << 20);
    Replay replay = state.replay(LIMITS);
    replay.voted(LED);
    replay.entered(new EpochState(LED, 0, true, false, List.of()));
    replay.membership(members);
    replay.stored(new Mutation(KEY, new byte[3], 1, 1));
    state.attach(disk);
    NodeSettings settings =
        new NodeSettings(
            PROCESS,
            members,
            0,
            true,
            () -> false,
            1,
            0,
            0,
            AvailabilitySettings.FIXED,
            LIMITS,
            Cores.WALL,
            () -> 22,
            "",
            ClientAccess.UNSPECIFIED);
    Node node = new Node(settings, state, heartbeats, () -> {}, 0);
    node.start(0);
    return node;
  }

  @Test
  void singleNodeStaysReadableAndLeadsOnceSpaceIsFreed() {
    Node node = start("http://a");
    long now = 0;
    while (now < 100 * TIMEOUT_NANOS) {
      now += 10;
      node.tick(now);
      assertThat(Cores.leaderOrNull(node)).isNull();
      assertThat(node.isCaughtUp()).isTrue();
      assertThat(node.servingState().describe()).contains("this node's disk is full");
    }
    assertThat(node.store().newest(KEY)).isNotNull();

    disk.full = false;
    for (int fsyncs = 0; fsyncs < 2; fsyncs++) {
      node.onPersisted(disk.position, now);
      node.tick(now);
    }

    assertThat(node.servingState().isServing()).isTrue();
    assertThat(Cores.leaderOf(node).leadership()).isEqualTo(new Leadership(2, 22));
  }

  @Test
  void nodeWithPeersIsNotReadableAndReportsItsFullDisk() {
    Node node = start("http://a", "http://b");
    node.tick(0);
    node.peers().onHeartbeatReply(0, heartbeats.number, caughtUpReply(), 1);
    node.tick(2);
    assertThat(node.state().votedFor()).isEqualTo(new Leadership(2, 22));
    assertThat(node.isCaughtUp()).isFalse();
    assertThat(node.servingState().describe()).contains("this node's disk is full");
  }

  /** The reply of a follower that has everything. */
  private static HeartbeatReply caughtUpReply() {
    return Cores.accepted(new ProcessIdentity(5, 5), LED, LED, 1);
  }

  /** Persists nothing by itself. */
  private static final class FullDisk extends Disk.None {
    private long position;
    private boolean full = true;

    @Override
    public long position() {
      return position;
    }

    @Override
    public long freeBytes() {
      return full ? 0 : Long.MAX_VALUE;
    }

    @Override
    public boolean isFull() {
      return full;
    }

    @Override
    public void voted(Leadership leadership) {
      position++;
    }

    @Override
    public void entered(EpochState epochState) {
      position++;
    }
  }

  private static final class LatestHeartbeat extends NoOpOutbox {
    private long number;

    @Override
    public void heartbeat(int follower, long heartbeatNumber, Heartbeat heartbeat) {
      number = heartbeatNumber;
    }
  }
}
