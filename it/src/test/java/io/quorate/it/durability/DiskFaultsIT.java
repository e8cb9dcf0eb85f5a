package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.command.CommandRunner;
import io.quorate.command.Terminal;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.ClusterClient;
import io.quorate.it.support.workload.History;
import io.quorate.it.support.workload.HistoryAssertions;
import io.quorate.it.support.workload.ReadLoad;
import io.quorate.it.support.workload.RecordingWriter;
import io.quorate.it.support.workload.WriteLoad;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Disks that are full, that fail, or that are damaged. */
final class DiskFaultsIT {

  private static final int DISK_MEGABYTES = 40;

  /** Enough writes to fill more than two segments, but not the disk. */
  private static final int WRITES = 200;

  private static final int DISK_FAILURE_STATUS = 4;
  private static final String BIG = "x".repeat(50_000);

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final History history = new History();

  private static ClusterPlan smallSegments() {
    return ClusterPlan.withDisks(2)
        .everywhere("MAX_VALUE_BYTES", "65536")
        .everywhere("SEGMENT_BYTES", "4194304");
  }

  /** The output of {@code status --check}, which must fail. */
  private static String failedCheck(ProcessNode node) {
    var out = new ByteArrayOutputStream();
    var err = new PrintStream(out, true, StandardCharsets.UTF_8);
    var terminal =
        new Terminal(InputStream.nullInputStream(), out, err, Access.commandEnvironment());
    assertThat(CommandRunner.run("help", terminal, "status", "--check", "--url", node.url()))
        .isOne();
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void nodeWithANearlyFullDiskWarnsAndStaysReady() {
    try (SmallDisk disk = smallDiskOf("leader")) {
      ProcessCluster cluster = nodes.processes(smallSegments().with("SNAPSHOT_BYTES", "2000000"));
      NodeClient leader = cluster.leader().client();
      assertThat(leader.status().path("disk_free_bytes").asLong()).isPositive();
      assertThat(leader.status().toString()).doesNotContain("disk_nearly_full");

      disk.fill();

      Eventually.asserted(
          () -> assertThat(leader.status().toString()).contains("disk_nearly_full"));
      assertThat(leader.readiness().status()).isEqualTo(200);
      assertThat(leader.put("key", "value", "").status()).isEqualTo(200);

      disk.freeSpace();

      Eventually.asserted(
          () -> assertThat(leader.status().toString()).doesNotContain("disk_nearly_full"));
      cluster.leader().kill();
    }
  }

  @Test
  void leaderWithAFullDiskRefusesWritesButServesReadsUntilSpaceIsFreed() {
    try (SmallDisk disk = smallDiskOf("leader")) {
      ProcessCluster cluster = nodes.processes(smallSegments());
      NodeClient leader = cluster.leader().client();
      RecordingWriter writer = new RecordingWriter(leader, history);
      assertThat(writer.put("key", "before", "w=2").status()).isEqualTo(200);
      disk.fill();

      WriteResult refused = writeUntilRefused(writer);

      assertThat(refused.status()).isEqualTo(507);
      assertThat(refused.outcome()).isEqualTo("not_applied");
      assertThat(refused.version()).isZero();
      assertThat(leader.readiness().text()).contains("503", "is full");
      assertThat(leader.request("/metrics").text())
          .contains("quorate_problem{kind=\"disk_full\"} 1");
      assertThat(failedCheck(cluster.leader())).contains("disk_full on ");
      assertThat(leader.value("key", "consistency=confirmed")).contains("before");
      JsonNode status = leader.status();
      assertThat(status.path("confirmed_version")).isEqualTo(status.path("last_version"));

      disk.freeSpace();
      Eventually.asserted(
          () -> assertThat(leader.put("probe", BIG, "w=2").status()).isEqualTo(200));
      assertThat(writer.put("key", "after", "w=2").status()).isEqualTo(200);
      HistoryAssertions.assertConvergedAndConsistent(cluster, history);
      cluster.leader().kill();
    }
  }

  @Test
  void leaderWithAFullDiskHandsOverToAFollower() {
    try (SmallDisk disk = smallDiskOf("leader")) {
      ProcessCluster cluster = nodes.processes(smallSegments().withElections());
      ProcessNode full = cluster.leader();
      RecordingWriter writer = new RecordingWriter(full.client(), history);
      assertThat(writer.put("key", "before", "w=2").status()).isEqualTo(200);
      disk.fill();

      writeUntilRefused(writer);

      Eventually.asserted(() -> assertThat(Leadership.isLeader(full)).isFalse());
      Cluster current = cluster.awaitLeader();
      var successor = new RecordingWriter(current.leader().client(), history);
      assertThat(successor.put("key", BIG, "").status()).isEqualTo(200);
      assertThat(full.printed())
          .contains("switching over to a follower, because this node's disk is full");
      disk.freeSpace();
      current.awaitStreaming();
      HistoryAssertions.assertConvergedAndConsistent(current, history);
      full.kill();
    }
  }

  @Test
  void followerWithAFullDiskDelaysNobodyAndCatchesUpOnceSpaceIsFreed() {
    try (SmallDisk disk = smallDiskOf("follower-2")) {
      ProcessCluster cluster = nodes.processes(smallSegments());
      ProcessNode full = cluster.follower(2);
      NodeClient leader = cluster.leader().client();
      RecordingWriter writer = new RecordingWriter(leader, history);
      assertThat(writer.put("key", "before", "w=2").status()).isEqualTo(200);
      disk.fill();
      // One write at a time uses up the log's capacity. A refused batch would leave enough for one.
      assertThat(writeUntilRefused(writer).status()).isIn(503, 504);

      for (int number = 0; number < WRITES; number++) {
        WriteResult response = writer.put("more-" + number % 20, BIG + number, "w=1");
        assertThat(response.status()).isEqualTo(200);
      }

      int last = WRITES - 1;
      assertThat(leader.value("more-" + last % 20, "consistency=confirmed")).contains(BIG + last);
      String tooBig = BIG + "y".repeat(10_000);
      assertThat(writer.put("key", tooBig, "w=2&timeout=500ms").status()).isIn(503, 504);
      assertThat(full.client().value("key", "consistency=local")).contains("before");
      assertThat(full.isRunning()).isTrue();
      disk.freeSpace();
      cluster.awaitState(full, "streaming");
      Eventually.asserted(
          () -> assertThat(leader.put("probe", "again", "w=2").status()).isEqualTo(200));
      HistoryAssertions.assertConvergedAndConsistent(cluster, history);
      full.kill();
    }
  }

  @Test
  @SuppressWarnings("try") // the disk is not used in the block: writes fail while it is open
  void leaderUnableToWriteItsLogServesReadsAndPersistsAllOnceSpaceIsFreed() {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    NodeClient leader = cluster.leader().client();
    RecordingWriter writer = new RecordingWriter(leader, history);
    assertThat(writer.put("key", "before", "w=2").status()).isEqualTo(200);
    Path straceLog = nodes.directory().resolve("strace.log");

    try (FailingDisk disk = FailingDisk.full(cluster.leader().processId(), straceLog)) {
      assertThat(writer.put("other", "told", "w=2&timeout=500ms").status()).isIn(503, 504);
      Eventually.asserted(() -> assertThat(leader.put("probe", "", "w=2").status()).isEqualTo(507));
      assertThat(leader.value("key", "consistency=confirmed")).contains("before");
    }

    Eventually.asserted(() -> assertThat(leader.put("probe", "", "w=2").status()).isEqualTo(200));
    assertThat(writer.put("key", "after", "w=2").status()).isEqualTo(200);
    assertThat(cluster.leader().isRunning()).isTrue();
    HistoryAssertions.assertConvergedAndConsistent(cluster, history);
  }

  @Test
  @SuppressWarnings("try") // the disk is not used in the block: writes fail while it is open
  void singleNodeStartedOnAFullDiskServesLocalReadsAndLeadsOnceSpaceIsFreed() {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(0).with("WRITE_QUORUM", "0"));
    ProcessNode alone = cluster.leader();
    assertThat(alone.client().put("key", "before", "w=0").status()).isEqualTo(200);
    alone.terminate(); // a kill could precede the logging of the w=0 write
    alone.awaitExit();
    alone.spawn();
    alone.pause();
    Path straceLog = nodes.directory().resolve("strace.log");

    try (FailingDisk disk = FailingDisk.full(alone.processId(), straceLog)) {
      alone.resume();
      alone.awaitListening();
      Eventually.asserted(
          () -> assertThat(alone.client().value("key", "consistency=local")).contains("before"));
      assertThat(alone.client().put("key", "refused", "w=0").status()).isEqualTo(503);
    }

    Eventually.asserted(
        () -> assertThat(alone.client().put("key", "after", "w=0").status()).isEqualTo(200));
    assertThat(alone.client().value("key", "")).contains("after");
  }

  private SmallDisk smallDiskOf(String node) {
    Path directory = nodes.directory();
    SmallDisk disk = SmallDisk.mount(directory.resolve("small"), DISK_MEGABYTES);
    disk.linkFrom(directory.resolve(node + ".disk"));
    return disk;
  }

  private static WriteResult writeUntilRefused(RecordingWriter writer) {
    for (int number = 0; number < WRITES; number++) {
      WriteResult response = writer.put("big-" + number % 20, BIG + number, "w=2");
      if (response.status() != 200) {
        return response;
      }
    }
    throw new AssertionError(WRITES + " writes fit on a full disk");
  }

  @Test
  void leaderExitsWhenFsyncFailsAndAcknowledgedWritesSurvive() {
    failFsyncOf("leader");
  }

  @Test
  @Tag("soak")
  void followerExitsWhenFsyncFailsAndAcknowledgedWritesSurvive() {
    failFsyncOf("follower-1");
  }

  /**
   * A failed fsync must never be treated as successful later, so the node stops responding and
   * exits.
   */
  @SuppressWarnings("try") // the disk is not used in the block: fsync fails while it is open
  private void failFsyncOf(String name) {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    ProcessNode failing = name.equals("leader") ? cluster.leader() : cluster.follower(1);
    WriteLoad.Shape shape = WriteLoad.Shape.of("key-", 100, 4, 1, 2);
    Path straceLog = nodes.directory().resolve("strace.log");
    try (WriteLoad load = WriteLoad.start(ClusterClient.of(cluster), shape, history);
        ReadLoad readers = ReadLoad.ofAnyLeader(cluster, shape, history)) {
      load.awaitConfirmed(100);
      try (FailingDisk disk = FailingDisk.broken(failing.processId(), straceLog)) {
        assertThat(failing.awaitExit()).isEqualTo(DISK_FAILURE_STATUS);
      }
      assertThat(failing.printed()).contains(failing.disk().path().toString());
      Cluster current =
          failing == cluster.leader() ? Leadership.promote(cluster, cluster.follower(1)) : cluster;
      load.awaitConfirmed(100);
      failing.start();
      current.awaitStreaming();
      load.stop();
      readers.stop();
      HistoryAssertions.assertConvergedAndConsistent(current, history);
    }
  }

  @Test
  void leaderWithADamagedLogAndNoSuccessorRefusesToStartAndIsRebuiltFromItsPeers() {
    ProcessCluster cluster = nodes.processes(ClusterPlan.withDisks(2));
    RecordingWriter writer = new RecordingWriter(cluster.leader().client(), history);
    for (int number = 1; number <= 30; number++) {
      String value = "the value with number " + number + ".";
      assertThat(writer.put("key-" + number, value, "w=2").status()).isEqualTo(200);
    }
    ProcessNode damaged = cluster.leader();
    damaged.kill();
    DiskDirectory.Location location = damaged.disk().damage("the value with number 15.");

    damaged.spawn();

    assertThat(damaged.awaitExit()).isEqualTo(1);
    String output = damaged.printedSinceStart();
    assertThat(output).contains(location.file().getFileName().toString());
    assertThat(output).containsPattern("byte [0-9]+");
    assertThat(output).contains("move", damaged.disk().path().toString());
    Path movedAway = damaged.disk().moveAway();
    damaged.start();
    Cluster current = cluster.awaitLeader();
    assertThat(current.leader()).isSameAs(cluster.leader());
    current.awaitStreaming();
    HistoryAssertions.assertConvergedAndConsistent(current, history);
    new DiskDirectory(movedAway).wipe();
  }
}
