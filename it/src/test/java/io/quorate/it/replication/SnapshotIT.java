package io.quorate.it.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.WriteLoad;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * A leader with a backlog of 64 KiB and a store of 50 MB. The leader keeps few tombstones, so most
 * deletes are not in the snapshot, but must reach the follower all the same.
 */
@Tag("tls")
final class SnapshotIT {

  private static final int VALUE_BYTES = 32 << 10;
  private static final int KEYS = 1_600;
  private static final int CHANGED = 100;
  private static final int DELETED = 50;

  @RegisterExtension private final Nodes nodes = new Nodes();

  @Test
  void followerBehindTheBacklogReceivesASnapshotDuringWrites() {
    Cluster cluster =
        nodes.processes(
            ClusterPlan.of(2)
                .withHeap(512)
                .with("BACKLOG_BYTES", "65536")
                .with("MAX_TOMBSTONES", "10"));
    NodeHandle paused = cluster.follower(2);
    NodeClient leader = cluster.leader().client();
    Map<String, Optional<VersionedValue>> expected = new ConcurrentHashMap<>(fill(leader));
    assertThat(expected.size() * (long) VALUE_BYTES).isGreaterThan(50_000_000);
    Replicas.assertConverged(cluster);

    paused.pause();
    WriteResult firstMissed = leader.put("big-0", bigValue("changed", 0), "w=1");
    expected.putAll(changeAndDelete(leader));
    cluster.awaitState(paused, "probing");
    assertThat(leader.writeReport(firstMissed.revision()).status())
        .as("the leader has forgotten the first write that the follower missed")
        .isEqualTo(404);

    WriteLoad.Shape small = WriteLoad.Shape.of("small-", 100, 2, 1);
    History history = new History();
    try (WriteLoad load = WriteLoad.start(leader, small, history);
        ReadLoad readers = ReadLoad.start(cluster, small, history)) {
      load.keepFullSpeed();
      load.awaitConfirmed(50);
      paused.resume();
      cluster.awaitState(paused, "streaming");
      load.awaitConfirmed(50);
      readers.awaitReads(paused, 50);
      load.stop();
      readers.stop();
      assertThat(load.failures()).isEmpty();
      expected.putAll(load.newest());
    }
    Replicas.assertConverged(cluster);
    Replicas.assertContents(cluster, aboutOneInEight(expected));
    HistoryAssertions.assertConsistent(cluster, history);
  }

  private static Map<String, Optional<VersionedValue>> fill(NodeClient leader) {
    Map<String, Optional<VersionedValue>> written = new ConcurrentHashMap<>();
    IntStream.range(0, KEYS)
        .parallel()
        .forEach(number -> put(leader, number, bigValue("first", number), written));
    return written;
  }

  private static Map<String, Optional<VersionedValue>> changeAndDelete(NodeClient leader) {
    Map<String, Optional<VersionedValue>> written = new ConcurrentHashMap<>();
    for (int number = 0; number < CHANGED; number++) {
      put(leader, number, bigValue("changed again", number), written);
    }
    for (int number = CHANGED; number < CHANGED + DELETED; number++) {
      assertThat(leader.delete("big-" + number, "w=1").status()).isEqualTo(200);
      written.put("big-" + number, Optional.empty());
    }
    return written;
  }

  private static void put(
      NodeClient leader, int number, String value, Map<String, Optional<VersionedValue>> written) {
    WriteResult response = leader.put("big-" + number, value, "w=1");
    assertThat(response.status()).isEqualTo(200);
    written.put(
        "big-" + number,
        Optional.of(new VersionedValue(value, response.epoch(), response.version())));
  }

  private static String bigValue(String what, int number) {
    String begin = what + " " + number + " ";
    return begin + "x".repeat(VALUE_BYTES - begin.length());
  }

  /** A sample of the keys: the convergence check has already compared all of them. */
  private static Map<String, Optional<VersionedValue>> aboutOneInEight(
      Map<String, Optional<VersionedValue>> all) {
    Map<String, Optional<VersionedValue>> some = new TreeMap<>(all);
    some.keySet()
        .removeIf(key -> key.startsWith("big-") && !key.endsWith("7") && !key.endsWith("00"));
    return some;
  }
}
