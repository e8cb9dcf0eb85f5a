package io.quorate.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.bench.peers.KeyLoader;
import io.quorate.bench.peers.PostgresAccount;
import io.quorate.bench.peers.PostgresServers;
import io.quorate.bench.peers.RealDisk;
import io.quorate.bench.rows.CatchUpRows;
import io.quorate.bench.rows.RestartRows;
import io.quorate.bench.tools.Scratch;
import io.quorate.bench.tools.Tool;
import io.quorate.charts.json.Json;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The parts of the rows about disks, restarts and catching up. */
final class DurableRowsTest {
  private static final NodeUrl FOLLOWER = new NodeUrl("127.0.0.1", 9_001);

  @TempDir private Path directory = Path.of("");

  @Test
  void messageForADirectoryInMemorySuggestsTheOutFlag() {
    assertThat(RealDisk.unsuitableReason(directory, "tmpfs"))
        .contains(directory.toString(), "--out");
    assertThat(RealDisk.unsuitableReason(directory, "ext4")).isNull();
  }

  @Test
  void onlyAnExistingDirectoryHasAFileSystemType() throws Exception {
    assertThat(RealDisk.kind(directory)).isNotEmpty();
    assertThatThrownBy(() -> RealDisk.kind(directory.resolve("absent")))
        .isInstanceOf(CommandException.class);
  }

  @Test
  void fsyncTakesMeasurableTimeAndLeavesNoFiles() throws Exception {
    assertThat(RealDisk.fsyncMillis(directory)).isPositive();
    assertThat(directory).isEmptyDirectory();
  }

  @Test
  void directorySizeCountsAllFilesBelowIt() throws Exception {
    Path below = Files.createDirectories(directory.resolve("one/two"));
    Files.write(directory.resolve("file"), new byte[10]);
    Files.write(below.resolve("file"), new byte[300]);
    assertThat(RealDisk.bytes(directory)).isEqualTo(310);
  }

  @Test
  void closedScratchDeletesOnlyItsOwnDirectory() throws Exception {
    Path other = Files.createFile(directory.resolve("other"));
    try (Scratch scratch = Scratch.below(directory)) {
      assertThat(scratch.directory()).hasParent(directory.toAbsolutePath());
      Files.createFile(scratch.directory().resolve("file"));
    }
    assertThat(directory).isDirectoryContaining(other::equals);
    try (var left = Files.list(directory)) {
      assertThat(left).hasSize(1);
    }
  }

  @Test
  void restartThatLosesKeysIsNoMeasurement() throws Exception {
    RestartRows.requireKeys(7, 7);
    assertThatThrownBy(() -> RestartRows.requireKeys(6, 7))
        .hasMessage("of 7 keys 6 were recovered");
  }

  @Test
  void fillRunLastsAsLongAsTheRemainderNeedsUpToALimit() {
    assertThat(KeyLoader.nextRunSeconds(1_000, 10_000, 1)).isEqualTo(1);
    assertThat(KeyLoader.nextRunSeconds(25_000, 10_000, 1)).isEqualTo(2);
    assertThat(KeyLoader.nextRunSeconds(1_000_000, 10_000, 4)).isEqualTo(4);
    assertThat(KeyLoader.nextRunSeconds(0, 10_000, 4)).isEqualTo(1);
  }

  @Test
  void statusShowsTheBytesSentToEachFollower() throws Exception {
    JsonNode status =
        read(
            """
            {"followers": [{"url": "http://127.0.0.1:9000", "sent_bytes": 1},
                           {"url": "http://127.0.0.1:9001", "sent_bytes": 23}]}
            """);
    assertThat(CatchUpRows.sentBytes(status, FOLLOWER)).isEqualTo(23);
  }

  @Test
  void statusWithoutSentBytesIsNoMeasurement() throws Exception {
    JsonNode status = read("{\"followers\": [{\"url\": \"http://127.0.0.1:9001\"}]}");
    assertThatThrownBy(() -> CatchUpRows.sentBytes(status, FOLLOWER))
        .hasMessageContaining("no sent_bytes of http://127.0.0.1:9001");
    assertThatThrownBy(() -> CatchUpRows.sentBytes(read("{}"), FOLLOWER))
        .isInstanceOf(CommandException.class);
  }

  @Test
  void sentBytesStayCorrectWhenTheCounterRestarts() {
    assertThat(CatchUpRows.since(10, 35)).isEqualTo(25);
    assertThat(CatchUpRows.since(100, 35)).isEqualTo(35);
  }

  @Test
  void newestInstalledPostgresComesFirst() throws Exception {
    for (String version : List.of("9", "17", "15", "odd")) {
      Files.createDirectories(directory.resolve(version));
    }
    assertThat(Tool.newestFirst(directory))
        .containsExactly(
            directory.resolve("17/bin"), directory.resolve("15/bin"), directory.resolve("9/bin"));
    assertThat(Tool.newestFirst(directory.resolve("absent"))).isEmpty();
  }

  @Test
  void primaryFsyncsAndWaitsForAnyOneStandby() {
    List<Integer> ports = List.of(5_000, 5_001, 5_002);
    assertThat(PostgresServers.settings(ports, 0))
        .contains(
            "port=5000",
            "fsync=on",
            "synchronous_commit=on",
            "synchronous_standby_names=ANY 1 (standby_1, standby_2)");
    assertThat(PostgresServers.settings(ports, 2))
        .contains("port=5002", "fsync=on")
        .anyMatch(setting -> setting.endsWith("application_name=standby_2"))
        .noneMatch(setting -> setting.startsWith("synchronous_standby_names"));
  }

  @Test
  void onlyRootSwitchesToThePostgresUser() {
    List<String> command = List.of("postgres", "-D", "x");
    assertThat(new PostgresAccount(directory, false).of(command)).isEqualTo(command);
    assertThat(new PostgresAccount(directory, true).of(command))
        .startsWith("setpriv", "--reuid=postgres")
        .endsWith("--", "postgres", "-D", "x");
  }

  private static JsonNode read(String json) {
    return Json.parse(json.getBytes(StandardCharsets.UTF_8));
  }
}
