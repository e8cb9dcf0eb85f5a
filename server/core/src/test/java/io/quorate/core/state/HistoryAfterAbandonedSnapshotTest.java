package io.quorate.core.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.data.SnapshotHead;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A follower at 1.10 abandons a snapshot of every write, which would have led it into epoch 2. */
final class HistoryAfterAbandonedSnapshotTest {

  private static final int LIMIT_BYTES = 10_000;
  private static final long APPLIED = 10;

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void appliedVersionKeepsItsEpochAlthoughTheHistoryHadDroppedIt(boolean restarted) {
    NodeState state = restarted ? loaded(follower().head()) : follower();
    beginSnapshot(state, 1, 1_000);
    LongStream.rangeClosed(11, 900)
        .forEach(version -> state.incoming().receiveMutation(put(version <= 15 ? 1 : 2, version)));
    assertThat(state.history().beginning().epoch()).isEqualTo(2);

    beginSnapshot(state, 2, 1_000);

    assertThat(state.history().beginning()).isEqualTo(new Revision(1, APPLIED));
    state.incoming().receiveMutation(put(1, 11));
    assertThat(state.history().revisionAt(11)).isEqualTo(new Revision(1, 11));
  }

  @Test
  void earlyWriteSurvivesALongRunOfSkippedVersions() {
    NodeState state = follower();
    state.apply(put(1, 12));
    beginSnapshot(state, 1, 200_002);
    List.of(put(1, 11), put(1, 12), put(2, 200_001)).forEach(state.incoming()::receiveMutation);

    state.incoming().abandon();
    state.apply(put(1, 11));

    assertThat(state.history().beginning()).isEqualTo(new Revision(1, APPLIED));
    assertThat(state.history().backlog().key(11)).isEqualTo(put(1, 11).key());
    assertThat(state.history().backlog().key(12)).isEqualTo(put(1, 12).key());
  }

  private static NodeState follower() {
    NodeState state = new NodeState(LIMIT_BYTES);
    state.enterEpoch(epoch(1));
    LongStream.rangeClosed(1, APPLIED).forEach(version -> state.apply(put(1, version)));
    return state;
  }

  private static NodeState loaded(StateHead head) {
    NodeState state = new NodeState(LIMIT_BYTES);
    state.load(head);
    return state;
  }

  private static void beginSnapshot(NodeState state, long attempt, long version) {
    EpochState next = epoch(2);
    state.voteFor(next.leadership());
    state
        .incoming()
        .begin(
            new SnapshotHead(
                next.leadership(), attempt, version, APPLIED, 0, next, /* everyWrite= */ true));
  }

  private static EpochState epoch(long number) {
    return new EpochState(new Leadership(number, number), 0, false, false, List.of());
  }

  private static Mutation put(long epoch, long version) {
    return Writes.mutation("key" + version, "value", epoch, version);
  }
}
