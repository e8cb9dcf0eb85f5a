package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Consistency across all followers, on processes. */
@Tag("smoke")
final class ConcurrentWritesIT {

  static final ClusterPlan PLAN =
      ClusterPlan.of(5).with("MIN_DELAY_MS", "0.1").with("MAX_DELAY_MS", "5");

  private static final int WRITES = 10_000;
  private static final int KEYS = 100;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void allNodesHoldTheNewestValuesAfterConcurrentWritesOvertakeEachOther() {
    Cluster cluster = nodes.processes(PLAN);
    assertConsistentAfterConcurrentWrites(cluster);
    assertReplicasAgreeWhileClientsWrite(cluster);
  }

  static void assertConsistentAfterConcurrentWrites(Cluster cluster) {
    WriteLoad.Shape shape =
        WriteLoad.Shape.of("key-", KEYS, 32, 0, 1, 2, 3, 4, 5).withWrites(WRITES).withDeletes(20);
    History history = new History();
    // The first writes also wait for the handshakes of all clients.
    RecordingWriter writer =
        new RecordingWriter(cluster.leader().client(), Eventually.LIMIT, history);
    try (WriteLoad load = WriteLoad.start(writer, shape);
        ReadLoad readers = ReadLoad.start(cluster, shape, history)) {
      load.awaitCompletion();
      readers.stop();

      assertThat(load.failures())
          .as(() -> "the leader's log:\n" + cluster.leader().printed())
          .isEmpty();
      List<Long> oneToAll = LongStream.rangeClosed(1, WRITES).boxed().toList();
      assertThat(load.versions()).containsExactlyInAnyOrderElementsOf(oneToAll);
      assertThat(Replicas.assertConverged(cluster).path("version").asLong()).isEqualTo(WRITES);
      assertThat(load.newest()).hasSize(KEYS);
      Replicas.assertContents(cluster, load.newest());
      HistoryAssertions.assertConsistent(cluster, history);
    }
  }

  /** The load has no end, and the comparisons go on until they cover a thousand of its writes. */
  private static void assertReplicasAgreeWhileClientsWrite(Cluster cluster) {
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", KEYS / 2, 32, 0, 1, 3, 5).withDeletes(20);
    RecordingWriter writer =
        new RecordingWriter(cluster.leader().client(), Eventually.LIMIT, new History());
    try (WriteLoad load = WriteLoad.start(writer, shape)) {
      JsonNode result;
      do {
        result = cluster.leader().client().convergence("20s");
        assertThat(result.path("followers").findValuesAsText("equal"))
            .as("%s", result)
            .hasSize(5)
            .containsOnly("true");
        assertThat(load.failures()).isEmpty();
      } while (result.path("version").asLong() < WRITES + 1_000);
    }
  }
}
