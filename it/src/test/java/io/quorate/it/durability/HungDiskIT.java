package io.quorate.it.durability;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.PreloadedLibrary;
import io.quorate.it.support.process.ProcessCluster;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Nodes stop on request although their fsyncs never return. */
final class HungDiskIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path directory = Path.of("");

  @Test
  void leaderAndFollowerStopOnSigterm() throws IOException {
    ProcessCluster cluster = startAndHang(ClusterPlan.withDisks(2).withElections());

    cluster.leader().terminate();
    assertStopsWithoutItsDisk(cluster.leader());
    cluster.follower(1).terminate();
    assertStopsWithoutItsDisk(cluster.follower(1));
  }

  @Test
  void singleNodeStopsWhenItsStandardInputClosesAndKeepsItsData() throws IOException {
    ProcessNode node = startAndHang(ClusterPlan.withDisks(0).with("WRITE_QUORUM", "0")).leader();

    node.closeStandardInput();
    assertStopsWithoutItsDisk(node);

    Files.delete(marker());
    node.spawn();
    Eventually.asserted(() -> assertThat(node.client().value("before", "")).contains("kept"));
  }

  private ProcessCluster startAndHang(ClusterPlan plan) throws IOException {
    ProcessCluster cluster =
        nodes.processes(
            plan.everywhere("LD_PRELOAD", PreloadedLibrary.build("hung-disk", directory).toString())
                .everywhere("HUNG_DISK", marker().toString())
                .everywhere("FSYNC", "always")
                .everywhere("STOP_TIMEOUT_MS", "500"));
    assertThat(cluster.leader().client().put("before", "kept", "").status()).isEqualTo(200);
    Files.createFile(marker());
    assertThat(cluster.leader().client().put("after", "stuck", "timeout=500ms").status())
        .isIn(503, 504);
    return cluster;
  }

  private Path marker() {
    return directory.resolve("hung");
  }

  private static void assertStopsWithoutItsDisk(ProcessNode node) {
    assertThat(node.awaitExit()).isZero();
    Eventually.asserted(
        () -> assertThat(node.printed()).contains("stopping without closing the log"));
  }
}
