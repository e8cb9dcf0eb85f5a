package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.VersionedValue;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.cluster.Replicas;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.WriteLoad;
import io.quorate.loadgen.history.Operation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Snapshots as backups: taken under load, verified, and restored to a new cluster. */
final class BackupIT {

  private static final int KEYS = 200;

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  @Test
  void snapshotTakenUnderLoadRestoresAConsistentCluster() throws Exception {
    Cluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", KEYS, 4, 1);
    Path leaderSnapshot = nodes.directory().resolve("leader.snapshot");
    Path followerSnapshot = nodes.directory().resolve("follower.snapshot");
    try (WriteLoad load = WriteLoad.start(cluster.leader().client(), shape, history)) {
      load.awaitConfirmed(500);
      cluster.leader().client().snapshot(leaderSnapshot);
      load.awaitConfirmed(100);
      cluster.follower(1).client().snapshot(followerSnapshot);
      load.awaitConfirmed(100);
      load.stop();
    }
    cluster.nodes().parallelStream().forEach(NodeHandle::kill);
    assertThat(verify(leaderSnapshot).exitStatus()).isZero();
    assertThat(verify(followerSnapshot).exitStatus()).isZero();
    assertDamageIsFound(followerSnapshot);

    Cluster restored = restoreCluster(leaderSnapshot);

    Replicas.assertConverged(restored);
    Map<String, Optional<VersionedValue>> contents = readAllKeys(restored.leader());
    Replicas.assertContents(restored, contents);
    assertThat(contents).isEqualTo(stateAt(newest(contents)));
    assertThat(restored.leader().client().put("key-1", "goes on", "w=2").epoch())
        .isGreaterThan(newest(contents).epoch());
  }

  /** Writes overtake one another on their way to a follower, so its data usually has gaps. */
  @Test
  @Tag("soak")
  void followerSnapshotTakenUnderDelayAndLoadIsConsistent() throws Exception {
    ClusterPlan delayed =
        ClusterPlan.withDisks(2).with("MIN_DELAY_MS", "0.1").with("MAX_DELAY_MS", "20");
    Cluster cluster = nodes.processes(delayed);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", KEYS, 4, 1);
    Path followerSnapshot = nodes.directory().resolve("follower.snapshot");
    try (WriteLoad load = WriteLoad.start(cluster.leader().client(), shape, history)) {
      load.awaitConfirmed(500);
      cluster.follower(2).client().snapshot(followerSnapshot);
      load.awaitConfirmed(100);
      load.stop();
    }
    cluster.nodes().parallelStream().forEach(NodeHandle::kill);
    assertThat(verify(followerSnapshot).exitStatus()).isZero();

    Cluster restored = restoreCluster(followerSnapshot);

    Replicas.assertConverged(restored);
    Map<String, Optional<VersionedValue>> contents = readAllKeys(restored.leader());
    Replicas.assertContents(restored, contents);
    assertThat(contents).isEqualTo(stateAt(newest(contents)));
  }

  private static JarRun verify(Path path) throws IOException, InterruptedException {
    return JarRun.ofServer(Map.of(), "verify", path.toString());
  }

  private static void assertDamageIsFound(Path snapshot) throws Exception {
    byte[] bytes = Files.readAllBytes(snapshot);
    bytes[bytes.length / 2] ^= 1;
    Path damaged = snapshot.resolveSibling("damaged.snapshot");
    Files.write(damaged, bytes);
    JarRun found = verify(damaged);
    assertThat(found.exitStatus()).isEqualTo(1);
    assertThat(found.printed().strip().lines()).as(found.printed()).hasSize(1);
    assertThat(found.printed()).contains("damaged.snapshot");
    Path directory = snapshot.resolveSibling("of-a-damaged-one");
    JarRun refused =
        JarRun.ofServer(Map.of(), "restore", damaged.toString(), "--data-dir", "" + directory);
    assertThat(refused.exitStatus()).isEqualTo(1);
  }

  /** Restores each node's directory from the same file before any node starts. */
  private Cluster restoreCluster(Path snapshot) throws Exception {
    Path disks = Files.createDirectories(nodes.directory().resolve("restored"));
    for (String node : new String[] {"leader", "follower-1", "follower-2"}) {
      String directory = disks.resolve(node + ".disk").toString();
      JarRun run =
          node.equals("leader")
              ? JarRun.ofServer(Map.of("DATA_DIR", directory), "restore", snapshot.toString())
              : JarRun.ofServer(Map.of(), "restore", snapshot.toString(), "--data-dir", directory);
      assertThat(run.exitStatus()).as(run.printed()).isZero();
    }
    assertThat(verify(disks.resolve("leader.disk")).exitStatus()).isZero();
    return nodes.processesOn(disks, ClusterPlan.withDisks(2));
  }

  private static Map<String, Optional<VersionedValue>> readAllKeys(NodeHandle node) {
    Map<String, Optional<VersionedValue>> contents = new TreeMap<>();
    for (int key = 0; key < KEYS; key++) {
      Optional<VersionedValue> held = node.client().get("key-" + key, "consistency=local");
      if (held.isPresent()) {
        contents.put("key-" + key, held);
      }
    }
    return contents;
  }

  private static Revision newest(Map<String, Optional<VersionedValue>> contents) {
    return contents.values().stream()
        .flatMap(Optional::stream)
        .map(VersionedValue::revision)
        .max(Comparator.naturalOrder())
        .orElseThrow();
  }

  /** The state of a store that holds every write up to this version and none after it. */
  private Map<String, Optional<VersionedValue>> stateAt(Revision version) {
    Map<String, Optional<VersionedValue>> state = new TreeMap<>();
    history.operations().stream()
        .filter(write -> write.revision() != null && write.revision().compareTo(version) <= 0)
        .sorted(Comparator.comparing((Operation write) -> Objects.requireNonNull(write.revision())))
        .forEach(
            write -> {
              Revision revision = Objects.requireNonNull(write.revision());
              String value = Objects.requireNonNull(write.value());
              state.put(
                  write.key(),
                  Optional.of(new VersionedValue(value, revision.epoch(), revision.version())));
            });
    return state;
  }
}
