package io.quorate.core.replicate;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.core.Writes;
import io.quorate.core.data.EpochState;
import io.quorate.core.data.Leadership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.SnapshotHead;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.SnapshotReader;
import org.junit.jupiter.api.Test;

/** A snapshot whose link is reset after two chunks were acknowledged, and a third was sent. */
final class OutgoingSnapshotTest {

  private static final ProcessIdentity PROCESS = new ProcessIdentity(1, 1);

  private final OutgoingSnapshot snapshot;

  OutgoingSnapshotTest() {
    NodeState state = new NodeState(1 << 20);
    for (int version = 1; version <= 10; version++) {
      state.apply(Writes.mutation("key" + version, "value", 1, version));
    }
    SnapshotHead head = new SnapshotHead(new Leadership(1, 1), 1, 10, 0, 0, EpochState.NONE);
    snapshot = new OutgoingSnapshot(new SnapshotReader(state, head, 1));
    snapshot.acknowledge(snapshot.nextChunk(PROCESS));
    snapshot.acknowledge(snapshot.nextChunk(PROCESS));
    snapshot.nextChunk(PROCESS);
  }

  @Test
  void processThatReportsOldProgressResumesAfterWhatItHasAcknowledged() {
    assertThat(snapshot.rewindTo(1, PROCESS)).isTrue();
    assertThat(snapshot.nextChunk(PROCESS).number()).isEqualTo(2);
  }

  @Test
  void restartedProcessThatHasLostChunksCannotResume() {
    assertThat(snapshot.rewindTo(1, new ProcessIdentity(1, 2))).isFalse();
  }
}
