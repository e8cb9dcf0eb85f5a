package io.quorate.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.identity.ClientAccess;
import io.quorate.core.message.Append;
import io.quorate.core.message.Reply;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.message.VoteRequest;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.NodeSettings;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.TestLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower whose log is busy holds the leader's requests; only a full one refuses them. */
final class BusyFollowerTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(7, 7);
  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership LATER = new Leadership(2, 22);
  private static final EpochState ENTERED = new EpochState(FIRST, 0, false, false, List.of());
  private static final int VALUE_BYTES = 10_000;
  private static final int WINDOW_BYTES = 35_000;
  private static final long TIMEOUT_NANOS = 1_000;

  private final LimitedDisk disk = new LimitedDisk();
  private final NodeState state = new NodeState(1 << 20);
  private final List<String> replies = new ArrayList<>();
  private Node node;

  @BeforeEach
  void followWithABusyLog() {
    state.attach(disk);
    NodeSettings settings =
        new NodeSettings(
            PROCESS,
            null,
            0,
            false,
            () -> false,
            1,
            0,
            0,
            AvailabilitySettings.FIXED,
            new TestLimits().window(100, WINDOW_BYTES).linkTimeoutNanos(TIMEOUT_NANOS).make(),
            Cores.WALL,
            () -> Cores.LEADERSHIP_ID,
            "",
            ClientAccess.UNSPECIFIED);
    node = new Node(settings, state, new NoOpOutbox(), () -> {}, 0);
    node.start(0);
    state.voteFor(FIRST);
    state.enterEpoch(ENTERED);
    assertThat(heartbeat()).isEqualTo(Reply.Verdict.ACCEPTED);
    disk.setBusy(0);
  }

  private Reply.Verdict heartbeat() {
    return Cores.send(node, Cores.heartbeat(FIRST, PROCESS), 0).verdict();
  }

  private static List<Mutation> put(long version, int valueBytes) {
    return List.of(new Mutation(Key.of("k" + version), new byte[valueBytes], 1, version));
  }

  private Consumer<Reply> replyTo(long version) {
    return reply -> replies.add(version + " " + reply.verdict());
  }

  private void append(long version, int valueBytes) {
    node.peers()
        .onAppend(new Append(FIRST, PROCESS, 0, 0, put(version, valueBytes)), replyTo(version), 0);
  }

  @Test
  void appendsAreAppliedInArrivalOrderAsCapacityComes() {
    disk.setBusy(VALUE_BYTES / 2);
    append(1, VALUE_BYTES);
    append(2, 1);
    append(3, VALUE_BYTES);
    node.tick(1);
    assertThat(replies).isEmpty();
    assertThat(state.lastVersion()).isZero();

    disk.setBusy(VALUE_BYTES * 3 / 2);
    node.onPersisted(0, 2);
    assertThat(replies).containsExactly("1 ACCEPTED", "2 ACCEPTED");

    disk.setBusy(Long.MAX_VALUE);
    node.tick(3);
    assertThat(replies).containsExactly("1 ACCEPTED", "2 ACCEPTED", "3 ACCEPTED");
    assertThat(state.appliedVersion()).isEqualTo(3);
  }

  @Test
  void snapshotChunksWaitInTheSameOrderAsAppends() {
    SnapshotHead head = new SnapshotHead(FIRST, 1, 2, 0, 0, ENTERED);
    node.peers().onSnapshot(new SnapshotChunk(head, PROCESS, 0, false, put(1, 1)), replyTo(1), 0);
    node.peers().onSnapshot(new SnapshotChunk(head, PROCESS, 1, true, List.of()), replyTo(2), 0);
    append(3, 1);
    assertThat(replies).isEmpty();
    assertThat(state.incoming().isInProgress()).isFalse();

    disk.setBusy(Long.MAX_VALUE);
    node.tick(1);
    assertThat(replies).containsExactly("1 ACCEPTED", "2 ACCEPTED", "3 ACCEPTED");
    assertThat(state.appliedVersion()).isEqualTo(3);
  }

  @Test
  void onlyAFullDiskRefusesAppendsAndHeartbeats() {
    append(1, 1);
    assertThat(heartbeat()).isEqualTo(Reply.Verdict.ACCEPTED);
    assertThat(replies).isEmpty();

    disk.fill();
    assertThat(heartbeat()).isEqualTo(Reply.Verdict.FULL);
    append(2, 1);
    assertThat(replies).containsExactly("1 FULL", "2 FULL");
  }

  @Test
  void voteRefusesTheHeldAppendsOfTheOldLeader() {
    append(1, 1);
    VoteRequest request = new VoteRequest(LATER, Leadership.NONE, false, 1, 0, 0);
    node.peers().onVoteRequest(request, reply -> {}, 1);
    assertThat(replies).containsExactly("1 OTHER_LEADERSHIP");
    assertThat(state.lastVersion()).isZero();
  }

  @Test
  void requestsBeyondTheWindowAreRefusedInOrderAndFreeIt() {
    for (int round = 0; round < 2; round++) {
      replies.clear();
      for (int version = 1; version <= 4; version++) {
        append(version, VALUE_BYTES);
      }
      assertThat(replies).isEmpty();
      append(5, 1);
      assertThat(replies)
          .containsExactly(
              "1 SEND_AGAIN", "2 SEND_AGAIN", "3 SEND_AGAIN", "4 SEND_AGAIN", "5 SEND_AGAIN");
    }
  }

  @Test
  void emptyRequestsCountTowardsTheLimit() {
    append(1, 1);
    for (int sent = 0; sent < WINDOW_BYTES / 100; sent++) {
      node.peers().onAppend(new Append(FIRST, PROCESS, 0, 0, List.of()), reply -> {}, 0);
    }
    assertThat(replies).containsExactly("1 SEND_AGAIN");
  }

  @Test
  void appendThatNeverFitsBlocksOthersOnlyForALinkTimeout() {
    disk.setBusy(VALUE_BYTES / 2);
    append(1, VALUE_BYTES);
    append(2, 1);
    node.tick(TIMEOUT_NANOS);
    assertThat(replies).isEmpty();
    node.tick(TIMEOUT_NANOS + 1);
    assertThat(replies).containsExactly("1 SEND_AGAIN", "2 ACCEPTED");
  }
}
