package io.quorate.core;

import static io.quorate.core.Writes.mutation;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.message.SnapshotChunk;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.core.store.HeapRegions;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** A checkpoint can begin between two attempts of a snapshot from another node. */
final class InterruptedSnapshotTest {

  private static final Leadership FIRST = new Leadership(1, 11);
  private static final Leadership LATER = new Leadership(3, 22);
  private static final EpochState LED = new EpochState(FIRST, 0, false, false, List.of());
  private static final SnapshotHead HEAD = new SnapshotHead(FIRST, 1, 3, 1, 0, LED);

  private final NodeState state = new NodeState(1, 1_500, HeapRegions.NONE);
  private final List<StateHead> checkpoints = new ArrayList<>();

  InterruptedSnapshotTest() {
    state.voteFor(FIRST);
    state.enterEpoch(LED);
    state.apply(mutation("a", "x".repeat(1_000), 1, 1));
    state.incoming().setBeginListener(() -> checkpoints.add(state.head()));
  }

  private static SnapshotChunk chunk(SnapshotHead head, int number, String value, long version) {
    var entries = List.of(mutation("k" + number, value, 1, version));
    return new SnapshotChunk(head, new ProcessIdentity(1, 1), number, false, entries);
  }

  private boolean expects(SnapshotChunk chunk) {
    return Objects.requireNonNull(state.incoming().install()).expects(chunk);
  }

  @Test
  void snapshotThatStartsOverAcceptsNoMoreChunks() {
    state.incoming().begin(HEAD);
    state.incoming().receive(chunk(HEAD, 0, "v", 2));
    state.incoming().startOver();
    assertThat(checkpoints).extracting(StateHead::intact).containsExactly(true, false);
    assertThat(expects(chunk(HEAD, 1, "v", 3))).isFalse();
  }

  @Test
  void appendsCompleteTheStateOnlyOnceTheyReachWhatWasReceived() {
    state.incoming().begin(HEAD);
    state.incoming().receive(chunk(HEAD, 0, "v", 4));
    state.incoming().startOver();
    state.apply(mutation("b", "v", 1, 2));
    state.apply(mutation("c", "v", 1, 3));
    assertThat(state.isIntact()).isFalse();
    state.apply(mutation("k0", "v", 1, 4));
    assertThat(state.isIntact()).isTrue();
  }

  @Test
  void pullOfACandidateNeverStartsOver() {
    state.voteFor(LATER);
    state.incoming().begin(HEAD);
    state.incoming().receive(chunk(HEAD, 0, "v", 2));
    state.incoming().startOver();
    assertThat(expects(chunk(HEAD, 1, "v", 3))).isTrue();
  }

  @Test
  void checkpointClaimsNoEvictedWrites() {
    state.apply(mutation("b", "v", 1, 2));
    var full = new SnapshotHead(FIRST, 1, 9, 0, 8, LED);
    state.incoming().begin(full);
    state.incoming().receive(chunk(full, 0, "v", 5));
    state.capacity().check(chunk(full, 1, "x".repeat(1_000), 6));
    state.incoming().startOver();

    var recovered = new NodeState(1);
    recovered.replay().head(checkpoints.get(1));
    recovered.voteFor(LATER);
    assertThat(recovered.appliedVersion()).isZero();
    assertThat(recovered.applied().last()).isEqualTo(2);
  }

  @Test
  void evictedWritesAreNotReplacedByLateAppendsAfterTheSnapshotStartsOver() {
    var full = new SnapshotHead(FIRST, 1, 9, 0, 8, LED);
    state.incoming().begin(full);
    state.incoming().receive(chunk(full, 0, "v", 5));
    state.capacity().check(chunk(full, 1, "x".repeat(1_000), 6));
    state.incoming().startOver();
    assertThat(state.incoming().supersedes(2)).isTrue();
  }
}
