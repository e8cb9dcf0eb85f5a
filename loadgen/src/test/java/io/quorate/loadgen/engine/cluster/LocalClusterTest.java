package io.quorate.loadgen.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.FakeNodeMain;
import io.quorate.loadgen.NodeCommand;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StatusReader;
import io.quorate.loadgen.engine.client.StopSignal;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class LocalClusterTest {
  private static final Duration LIMIT = Duration.ofSeconds(20);

  @AutoClose private final HttpClient client = new HttpClient();
  private final StopSignal stop = new StopSignal();

  @TempDir private Path directory = Path.of("");

  @Test
  void nodesRunUntilTheClusterIsClosed() throws CommandException, IOException {
    List<Long> pids;
    try (LocalCluster cluster = start(null)) {
      pids = cluster.nodes().stream().map(NodeProcess::pid).toList();
      assertThat(pids).hasSize(3).allMatch(LocalClusterTest::isRunning);
      assertThat(cluster.followers()).hasSize(2).doesNotContain(cluster.leader());
      assertThat(cluster.exitMessage()).isNull();
      assertThat(new StatusReader(client).leaderStatus(cluster.leader()).isLeader()).isTrue();
      await()
          .atMost(LIMIT)
          .until(() -> Files.readString(directory.resolve("leader.log")).contains("MIN_DELAY_MS"));
    }
    assertThat(pids).noneMatch(LocalClusterTest::isRunning);
    assertThat(Files.readString(directory.resolve("leader.log"), StandardCharsets.UTF_8))
        .contains("MIN_DELAY_MS is 0.25");
  }

  @Test
  void clusterReportsAnExitedNodeAndItsLastLine() throws CommandException {
    try (LocalCluster cluster = start(null)) {
      ProcessHandle.of(cluster.nodes().get(1).pid()).orElseThrow().destroyForcibly();
      await().atMost(LIMIT).until(() -> cluster.exitMessage() != null);
      assertThat(cluster.exitMessage())
          .startsWith("follower-2 ended with status 137, its last line: ");
    }
  }

  @Test
  void restartedNodeGetsItsPortAndContinuesItsLog() throws CommandException, IOException {
    try (LocalCluster cluster = start(null)) {
      NodeProcess node = cluster.nodes().get(0);
      String port = Integer.toString(cluster.followers().get(0).port());
      node.kill();
      Path log = directory.resolve("follower-1.log");
      String before = Files.readString(log);
      node.restart();
      assertThat(node.variables()).containsEntry("PORT", port);
      node.awaitListening(LIMIT, stop);
      assertThat(node.exitMessage()).isNull();
      assertThat(log).content().startsWith(before);
      assertThat(Files.readString(log).substring(before.length())).containsOnlyOnce("listening on");
    }
  }

  @Test
  void failedStartNamesItsReasonAndLeavesNoNodeRunning() {
    long before = ProcessHandle.current().children().count();
    assertThatThrownBy(() -> start(FakeNodeMain.REFUSING))
        .isInstanceOf(CommandException.class)
        .hasMessage("leader did not start: port 4711 is in use");
    assertThat(ProcessHandle.current().children().count()).isEqualTo(before);
  }

  @Test
  void silentLeaderOfAnOwnClusterIsAFailureAndNotBadInput() {
    assertThatThrownBy(() -> start(FakeNodeMain.SILENT))
        .hasMessageContaining(" does not respond: ")
        .asInstanceOf(InstanceOfAssertFactories.type(CommandException.class))
        .extracting(CommandException::status)
        .isEqualTo(ExitStatus.FAILED);
  }

  @Test
  void eachNodeKeepsItsDataInItsOwnDirectory() throws CommandException {
    Path data = directory.resolve("made/for/it");
    try (LocalCluster cluster = start("3", Map.of("FSYNC", "never"), data)) {
      assertThat(cluster.nodes()).extracting(NodeProcess::name).contains("node-0", "node-2");
      assertThat(data).isDirectory();
      for (int node = 0; node <= 2; node++) {
        Path log = directory.resolve("node-" + node + ".log");
        String own = "DATA_DIR is " + data.resolve("node-" + node);
        await().atMost(LIMIT).until(() -> Files.readString(log).contains("FSYNC is never"));
        assertThat(log).content().contains(own, "MIN_DELAY_MS is 0.25");
      }
    }
  }

  @Test
  void clusterFindsTheNodeThatLedLast() throws CommandException, IOException {
    Path data = directory.resolve("data");
    try (LocalCluster cluster = start(FakeNodeMain.LED_LAST, Map.of(), data)) {
      assertThat(Files.readString(directory.resolve("node-2.log")))
          .contains("listening on " + cluster.leader());
      assertThat(cluster.followers()).hasSize(2).doesNotContain(cluster.leader());
    }
  }

  private LocalCluster start(@Nullable String writeQuorum) throws CommandException {
    return start(writeQuorum, Map.of(), null);
  }

  private LocalCluster start(
      @Nullable String writeQuorum, Map<String, String> variables, @Nullable Path data)
      throws CommandException {
    DelayRange delays = new DelayRange(0.25, 1);
    LocalCluster.Config config =
        new LocalCluster.Config(
            2, writeQuorum, delays, LocalCluster.ANY_PORT, directory, variables, data, List.of());
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
    return LocalCluster.start(
        config,
        client,
        new CommandContext(nowhere, false, stop, NodeCommand.of(FakeNodeMain.class.getName())));
  }

  private static boolean isRunning(long pid) {
    return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
  }
}
