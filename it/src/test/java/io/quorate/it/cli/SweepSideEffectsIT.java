package io.quorate.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.it.Nodes;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.JarRun;
import io.quorate.it.support.util.Jars;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A sweep leaves settings and disks as it found them. */
final class SweepSideEffectsIT {

  @RegisterExtension private final Nodes nodes = new Nodes();
  @TempDir private Path out = Path.of("");

  @Test
  void stoppedSweepRestoresEverySettingOfARunningCluster() throws Exception {
    Cluster cluster =
        nodes.processes(
            ClusterPlan.withDisks(4)
                .withElections()
                .with("MIN_DELAY_MS", "0.2")
                .with("MAX_DELAY_MS", "0.4"));
    cluster.awaitStreaming();
    NodeClient leader = cluster.leader().client();
    leader.patchConfig(
        "{\"min_write_quorum\":\"auto\",\"write_quorum\":\"auto\",\"followers\":{\""
            + cluster.follower(1).id()
            + "\":{\"min_delay_ms\":1,\"max_delay_ms\":2}}}");
    Eventually.asserted(
        () -> assertThat(leader.status().path("min_write_quorum").asInt()).isEqualTo(2));
    JsonNode before = leader.request("/v1/config").json();
    Path printed = out.resolve("printed.txt");
    Process sweep =
        JarRun.start(
            Jars.LOADGEN,
            Redirect.to(printed.toFile()),
            "--leader=" + leader.url(),
            "--baseline",
            "--quorums=1",
            "--duration=100s",
            "--warmup-limit=0s",
            "--out=" + out.resolve("results"));
    try {
      Eventually.asserted(
          () -> {
            JsonNode status = leader.status();
            assertThat(status.path("min_write_quorum_mode").asText()).isEqualTo("lowered");
            assertThat(status.path("max_delay_ms").asDouble()).isZero();
          });
    } finally {
      sweep.destroy();
    }

    assertThat(sweep.waitFor(30, TimeUnit.SECONDS)).as("the sweep exits").isTrue();
    assertThat(leader.request("/v1/config").json()).as(Files.readString(printed)).isEqualTo(before);
    assertThat(leader.status().path("min_write_quorum").asInt()).isEqualTo(2);
    assertThat(leader.status().path("write_quorum_mode").asText()).isEqualTo("automatic");
  }

  @Test
  @Tag("soak")
  void quickSweepMeasuresATopologyOnDiskAndDeletesItsData() throws Exception {
    Path data = out.resolve("data");
    JarRun run =
        JarRun.of(
            Jars.LOADGEN,
            Map.of(),
            "--quick",
            "--topology=1-2,200",
            "--writes=100",
            "--data-dir=" + data,
            "--out=" + out.resolve("results"));

    assertThat(run.exitStatus()).as(run.printed()).isZero();
    assertThat(run.out())
        .contains(
            "data on disk, fsync always",
            "w=2 is the first quorum that has to wait for a link of 200 ms");
    assertThat(data).isEmptyDirectory();
  }
}
