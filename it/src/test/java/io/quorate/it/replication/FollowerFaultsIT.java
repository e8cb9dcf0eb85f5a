package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A follower that is killed or paused while clients write to a cluster of three followers. */
@Tag("tls")
final class FollowerFaultsIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  /** The backlog reaches back to the first write. */
  @Test
  void killedFollowerRestartsEmptyUnderLoadAndCatchesUp() {
    killAndRestartEmpty("67108864");
  }

  /** The backlog holds only the newest writes. */
  @Test
  @Tag("soak")
  void killedFollowerRestartsEmptyUnderLoadAndCatchesUpFromASnapshot() {
    killAndRestartEmpty("4096");
  }

  private void killAndRestartEmpty(String backlogBytes) {
    Cluster cluster = nodes.processes(ClusterPlan.of(3).with("BACKLOG_BYTES", backlogBytes));
    NodeHandle killed = cluster.follower(2);
    String firstIncarnation = killed.incarnation();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2).withDeletes(20);
    try (WriteLoad load = WriteLoad.start(cluster.leader().client(), shape, history);
        ReadLoad readers = ReadLoad.start(cluster, shape, history)) {
      load.keepFullSpeed();
      load.awaitConfirmed(500);
      killed.kill();
      load.awaitConfirmed(500);
      killed.start();
      cluster.awaitState(killed, "streaming");
      load.awaitConfirmed(200);
      readers.awaitReads(killed, 100);
      load.stop();
      readers.stop();

      assertThat(load.failures()).isEmpty();
      assertThat(killed.incarnation()).isNotEqualTo(firstIncarnation);
      Replicas.assertConverged(cluster);
      Replicas.assertContents(cluster, load.newest());
      HistoryAssertions.assertConsistent(cluster, history);
    }
  }

  @Test
  void pausedFollowerBlocksOnlyWritesByAllAndCatchesUpAfterwards() {
    Cluster cluster = nodes.processes(ClusterPlan.of(3));
    NodeHandle paused = cluster.follower(3);
    NodeClient leader = cluster.leader().client();
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 0, 1, 2).withDeletes(20);
    RecordingWriter writer = new RecordingWriter(leader, history);
    try (WriteLoad load = WriteLoad.start(leader, shape, history);
        ReadLoad readers = ReadLoad.start(cluster, shape, history)) {
      load.awaitConfirmed(300);
      paused.pause();
      load.awaitConfirmed(300);
      assertThat(writer.put("all", "while one is paused", "w=3&timeout=200ms").status())
          .isIn(503, 504);
      cluster.awaitState(paused, "probing");
      load.awaitConfirmed(300);
      assertThat(writer.put("all", "while one is known to be away", "w=3").status()).isEqualTo(503);
      paused.resume();
      cluster.awaitState(paused, "streaming");
      load.awaitConfirmed(300);
      readers.awaitReads(paused, 100);
      load.stop();
      readers.stop();

      assertThat(load.failures()).isEmpty();
      assertThat(writer.put("all", "by all", "w=3").status()).isEqualTo(200);
      Replicas.assertConverged(cluster);
      Replicas.assertContents(cluster, load.newest());
      HistoryAssertions.assertConsistent(cluster, history);
    }
  }
}
