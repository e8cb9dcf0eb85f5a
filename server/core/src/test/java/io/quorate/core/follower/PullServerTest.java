package io.quorate.core.follower;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Pull;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.NodeState;
import java.util.List;
import java.util.Objects;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What a voter sends to its candidate. */
final class PullServerTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);
  private static final Leadership CANDIDATE = new Leadership(2, 22);

  private final NodeState state = new NodeState(1 << 20);
  private final PullServer server = new PullServer(state, PROCESS, 1 << 16);

  /** Votes after it has applied a write of the same key with each of these versions. */
  private void voteWith(long... versions) {
    state.enterEpoch(new EpochState(new Leadership(1, 11), 0, false, false, List.of()));
    for (long version : versions) {
      state.apply(Writes.mutation("key", "value", 1, version));
    }
    state.voteFor(CANDIDATE);
  }

  private List<Long> versionsAfterTheFirst(boolean takesWrites) {
    SnapshotChunk chunk = server.serve(new Pull(CANDIDATE, PROCESS, 1, 0, 1, takesWrites));
    return Objects.requireNonNull(chunk).mutations().stream().map(Mutation::version).toList();
  }

  @Test
  void candidateThatTakesOnlySnapshotsGetsEveryWriteIfThereIsNoGap() {
    voteWith(1, 2, 3);
    assertThat(versionsAfterTheFirst(false)).containsExactly(2L, 3L);
  }

  @Test
  void candidateThatTakesOnlySnapshotsGetsTheNewestEntriesIfThereIsAGap() {
    voteWith(1, 2, 4);
    assertThat(versionsAfterTheFirst(false)).containsExactly(4L);
  }

  @Test
  void candidateThatTakesWritesGetsThoseBeyondAGapToo() {
    voteWith(1, 2, 4);
    assertThat(versionsAfterTheFirst(true)).containsExactly(2L, 4L);
  }

  @Test
  void collectedDeleteComesFromTheHistoryOrElseForcesAFullSnapshot() {
    voteWith(1);
    state.apply(Writes.mutation("key", null, 1, 2));
    state.allowCollection(2);
    state.collectTombstones();
    assertThat(state.tombstoneFloor()).isEqualTo(2);

    assertThat(versionsAfterTheFirst(true)).containsExactly(2L);
    SnapshotChunk chunk = server.serve(new Pull(CANDIDATE, PROCESS, 2, 0, 1, false));
    assertThat(Objects.requireNonNull(chunk).head().isFull()).isTrue();
  }

  @Test
  void pullFailsIfTheHistoryHasDroppedWritesThatItStillNeeds() {
    voteWith(LongStream.rangeClosed(1, 5_000).toArray());
    assertThat(server.serve(new Pull(CANDIDATE, PROCESS, 1, 0, 1, true))).isNotNull();

    state.history().shrinkTo(0);

    assertThat(server.serve(new Pull(CANDIDATE, PROCESS, 1, 1, 1, true))).isNull();
  }
}
