package io.quorate.replication;

import static io.quorate.replication.ThreeNodes.TIMEOUT_NANOS;
import static io.quorate.replication.ThreeNodes.holds;
import static io.quorate.replication.ThreeNodes.join;
import static io.quorate.replication.ThreeNodes.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.cluster.Settings;
import io.quorate.core.data.Mutation;
import io.quorate.core.state.NodeState;
import io.quorate.core.state.StateHead;
import io.quorate.log.Fsync;
import io.quorate.log.Log;
import io.quorate.log.LogSettings;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Restore;
import io.quorate.log.recovery.ReadProgress;
import io.quorate.log.snapshot.SnapshotFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The node state that is recorded in a snapshot that a client downloads. */
final class ExportedStateTest {

  private static final long NEW_INCARNATION = 77;
  private static final LogSettings SETTINGS = new LogSettings(Fsync.NEVER, 1 << 16, 1 << 20);

  @RegisterExtension
  private final ThreeNodes nodes = new ThreeNodes(new Settings(2, 0, 0, TIMEOUT_NANOS));

  @TempDir Path temporary;

  private SnapshotBytes.Read exportedBy(LoopbackNode node) throws Exception {
    return SnapshotBytes.of(node.published().node().snapshot()).read();
  }

  @Test
  void allNodesExportTheSameStateWithoutRoleOrMembership() throws Exception {
    for (int key = 0; key < 20; key++) {
      put(nodes.first, "k" + key, "v");
    }
    await().until(() -> holds(nodes.second, "k19", "v") && holds(nodes.third, "k19", "v"));
    for (LoopbackNode node : new LoopbackNode[] {nodes.first, nodes.second, nodes.third}) {
      SnapshotBytes.Read read = exportedBy(node);
      SnapshotFile.Head head = read.summary().head();
      assertThat(head.incarnation()).isEqualTo(node.driver().core().process().incarnation());
      assertThat(head.minWriteQuorum()).isEqualTo(1);
      StateHead state = head.state();
      assertThat(state.epochState().ledBySelf()).isFalse();
      assertThat(state.membership()).isNull();
      assertThat(state.epochState().leadership().epoch()).isEqualTo(1);
      assertThat(state.lastVersion()).isEqualTo(20);
      assertThat(state.appliedVersion()).isEqualTo(20);
      assertThat(state.intact()).isTrue();
      assertThat(read.entries()).extracting(Mutation::version).hasSize(20).doesNotHaveDuplicates();
    }
  }

  @Test
  void stoppedLeaderExportsNothing() {
    put(nodes.first, "k", "v");
    join(nodes.first.driver().stop());
    assertThat(join(nodes.first.driver().services().snapshot().begin(TIMEOUT_NANOS))).isFalse();
  }

  @Test
  void exportContainsItsEpochHistoryAndTheUncleanMark() throws Exception {
    put(nodes.first, "k", "v");
    join(nodes.second.published().node().promote(false, TIMEOUT_NANOS));
    StateHead state = exportedBy(nodes.second).summary().head().state();
    assertThat(state.epochState())
        .usingRecursiveComparison()
        .ignoringFields("ledBySelf")
        .isEqualTo(nodes.second.driver().core().state().epochState());
    assertThat(state.epochState().ledBySelf()).isFalse();
    assertThat(state.epochState().unclean()).isTrue();
    assertThat(state.epochState().ancestors()).hasSize(1);
    assertThat(state.votedFor().epoch()).isEqualTo(2);
  }

  @Test
  void exportCanBeRestoredToADataDirectory() throws Exception {
    put(nodes.first, "k", "v");
    Path file = temporary.resolve("exported");
    Files.write(file, SnapshotBytes.of(nodes.first.published().node().snapshot()).array());
    Path directory = temporary.resolve("restored");
    Restore.run(file, directory, NEW_INCARNATION);
    NodeState restored = new NodeState(1 << 20);
    DataDirectory opened = DataDirectory.open(directory, 1, 0);
    Log log = new Log(opened, SETTINGS, System::nanoTime, NO_OP_LISTENER);
    log.replay(restored.replay(), new ReadProgress());
    log.close();
    assertThat(opened.incarnation()).isEqualTo(NEW_INCARNATION);
    assertThat(restored.epochState().ledBySelf()).isFalse();
    assertThat(restored.membership()).isNull();
    assertThat(restored.head().lastVersion()).isEqualTo(1);
    assertThat(restored.store().keys()).isEqualTo(1);
  }

  private static final Log.Listener NO_OP_LISTENER =
      new Log.Listener() {
        @Override
        public void persisted(long position) {}

        @Override
        public void failed(IOException cause) {
          throw new AssertionError(cause);
        }
      };
}
