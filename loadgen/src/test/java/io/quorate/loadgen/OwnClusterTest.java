package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.quorate.loadgen.engine.client.StopSignal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Commands that start their own nodes. Those with a process of their own are fake ones. */
@Tag("slow")
final class OwnClusterTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private final StopSignal stop = new StopSignal();

  @TempDir private Path directory = Path.of("");

  @AfterEach
  void nothingIsLeftRunning() {
    assertThat(ProcessHandle.current().children()).noneMatch(ProcessHandle::isAlive);
  }

  @Test
  void sweepStartsAndStopsItsOwnCluster() throws IOException {
    int status =
        run(
            "--followers",
            "2",
            "--writes",
            "20",
            "--warmup-limit",
            "1s",
            "--no-baseline",
            "--out",
            "" + directory);
    assertThat(printed()).contains("starting a leader and 2 followers", "proof: converged");
    assertThat(status).isZero();
    assertThat(Files.readString(directory.resolve("sweep.json"))).contains("\"complete\" : true");
    assertThat(directory.resolve("report.html"))
        .content()
        .contains("all nodes share one process", "follower-2");
    assertThat(directory.resolve("nodes/cluster.log")).isNotEmptyFile();
  }

  @Test
  void nodeProcessesGetTheDelayOfTheFlags() throws IOException {
    int status =
        run(
            "--followers=1",
            "--writes=1",
            "--warmup-limit=0s",
            "--connections=1",
            "--data-dir=" + directory,
            "--min-delay-ms=3",
            "--out",
            "" + directory);
    assertThat(status).as(printed()).isZero();
    assertThat(Files.readString(directory.resolve("nodes/node-0.log")))
        .contains("NODE_ID is leader", "MIN_DELAY_MS is 3.0", "MAX_DELAY_MS is 3.0");
    assertThat(directory.resolve("report.html")).content().doesNotContain("one process");
  }

  @Test
  void sweepEndsAndKeepsItsResultsWhenANodeDies() throws IOException {
    CompletableFuture<Integer> sweep =
        CompletableFuture.supplyAsync(
            () ->
                run(
                    "--followers",
                    "2",
                    "--writes",
                    "300",
                    "--connections=2", // the loaded passes then last until the node is killed
                    "--data-dir=" + directory,
                    "--warmup-limit",
                    "0s",
                    "--out",
                    "" + directory));
    await().atMost(LIMIT).until(() -> Files.exists(directory.resolve("light-w1-write.hgrm")));
    youngestChild().destroyForcibly();
    assertThat(sweep.orTimeout(20, TimeUnit.SECONDS).join()).isEqualTo(1);
    assertThat(printed()).contains("incomplete: node-0 ended with status 137");
    assertThat(Files.readString(directory.resolve("sweep.json")))
        .contains("\"complete\" : false", "\"light\"");
  }

  @Test
  void clusterRunsUntilStoppedEvenWithoutItsLeader() {
    CompletableFuture<Integer> cluster =
        CompletableFuture.supplyAsync(
            () -> run("cluster", "--data-dir=none", "--followers", "2", "--port", "0"));
    await().atMost(LIMIT).until(() -> printed().contains("Ctrl-C stops the cluster"));
    assertThat(printed())
        .containsPattern("leader +http://127.0.0.1:\\d+")
        .containsPattern("follower-2 +http://127.0.0.1:\\d+")
        .containsPattern("curl -X PUT -d hello 'http://127.0.0.1:\\d+/v1/kv/greeting\\?w=all'");
    youngestChild().destroyForcibly();
    await().atMost(LIMIT).until(() -> printed().contains("leader ended with status 137"));
    assertThat(cluster).isNotDone();
    stop.request();
    assertThat(cluster.join()).isZero();
  }

  @Test
  void delaysCommandPrintsTheLeadersFiguresForEachSettingAndLoad() {
    assertThat(run("delays", "--followers", "2", "--writes", "20")).isZero();
    assertThat(printed())
        .containsPattern("0.1 +idle +14 +2 +1.5 +2.0 +3.0")
        .containsPattern("1.0 +loaded +14 +2 +1.5 +2.0 +3.0");
  }

  /** The leader, which is started last. */
  /** Process IDs wrap around, at 32,768 or later. So one far below the highest is younger. */
  private static ProcessHandle youngestChild() {
    List<ProcessHandle> children = ProcessHandle.current().children().toList();
    long highest = children.stream().mapToLong(ProcessHandle::pid).max().orElseThrow();
    return children.stream()
        .max(
            Comparator.comparing((ProcessHandle child) -> highest - child.pid() > 16_384)
                .thenComparingLong(ProcessHandle::pid))
        .orElseThrow();
  }

  private int run(String... arguments) {
    return Commands.run(
        List.of(arguments), Map.of(), out, out, stop, NodeCommand.of(FakeNodeMain.class.getName()));
  }

  private String printed() {
    return out.toString(StandardCharsets.UTF_8);
  }
}
