package io.quorate.core;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.Disk;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.NodeState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * A snapshot of version 2 contains a write of version 5, which was appended while it was read. The
 * node holds that write, but its history does not. If the node becomes leader, it must not catch up
 * a follower from that history, or the follower would never get the write.
 */
final class SnapshotBeyondItsVersionTest {

  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership SECOND = new Leadership(2, 22);
  private static final EpochState LED = new EpochState(FIRST, 0, false, false, List.of());

  private final NodeState state = new NodeState(1 << 20);

  @BeforeEach
  void installSnapshot() {
    state.voteFor(FIRST);
    state.enterEpoch(LED);
    state.apply(mutation("a", "first", 1, 1));
    state.incoming().begin(new SnapshotHead(FIRST, 1, 2, 1, 0, LED));
    state.incoming().receiveMutation(mutation("b", "beyond", 1, 5));
    state.incoming().complete();
  }

  private static void assertHistoryHasAGapAsLeader(NodeState node) {
    node.enterEpoch(new EpochState(SECOND, 5, true, false, List.of()));
    assertThat(node.history().holdsAllAfter(4)).isFalse();
    assertThat(node.history().holdsAllAfter(5)).isTrue();
  }

  @Test
  void versionOfTheWriteIsNotUsedAgain() {
    assertThat(state.appliedVersion()).isEqualTo(2);
    assertThat(state.head().lastVersion()).isEqualTo(5);
  }

  @Test
  void historyHasAGap() {
    state.voteFor(SECOND);
    assertHistoryHasAGapAsLeader(state);
  }

  @Test
  void historyHasAGapAfterPullingOlderWritesFromAVoter() {
    state.voteFor(SECOND);
    state.incoming().begin(new SnapshotHead(FIRST, 1, 3, 2, 0, LED));
    state.incoming().receiveMutation(mutation("a", "pulled", 1, 3));
    state.incoming().complete();
    assertHistoryHasAGapAsLeader(state);
  }

  @Test
  void gapEndsWithAnEpochThatAssignsItsVersionsAgain() {
    NodeState restarted = new NodeState(1 << 20);
    restarted.replay().head(state.head());
    restarted.attach(Disk.NONE);
    restarted.voteFor(SECOND);
    var rival = new EpochState(SECOND, 1, false, true, List.of());
    restarted.incoming().begin(new SnapshotHead(SECOND, 1, 1, 0, 0, rival));
    restarted.incoming().complete();

    restarted.apply(mutation("c", "early", 2, 3));
    restarted.apply(mutation("d", "late", 2, 2));

    assertThat(restarted.history().holdsAllAfter(1)).isTrue();
  }

  @Test
  void historyHasAGapAfterARestartFromACheckpoint() {
    NodeState restarted = new NodeState(1 << 20);
    restarted.replay().head(state.head());
    restarted.attach(Disk.NONE);
    restarted.voteFor(SECOND);
    assertHistoryHasAGapAsLeader(restarted);
  }
}
