package io.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandRunner;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.node.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Restores backups of real nodes, and follows the advice that the commands and the nodes print. */
final class RestoreCommandTest {
  private final int port = LoopbackPort.next();
  private final String url = "http://127.0.0.1:" + port;
  private final Map<String, String> commandVariables = new HashMap<>(Map.of("QUORATE_URL", url));
  private final List<EmbeddedNode> nodes = new ArrayList<>();

  @TempDir Path files;

  @AfterEach
  void killNodes() {
    nodes.forEach(EmbeddedNode::kill);
  }

  @Test
  void markAndMembersSurviveABackupOfTheRestoredDirectory() {
    EmbeddedNode secured = startSecured(disk("first"));
    run(0, "put", "k", "secret");
    run(0, "backup", path("online"));
    secured.stop();
    run(0, "backup", "--data-dir", path("first"), path("offline"));

    for (String backup : List.of("online", "offline")) {
      run(0, "restore", path(backup), "--data-dir", path(backup + "-1"));
      run(0, "backup", "--data-dir", path(backup + "-1"), path(backup + "-again"));
      assertThat(run(0, "restore", path(backup + "-again"), "--data-dir", path(backup + "-2")))
          .contains("members were " + url, "of a secured cluster");
      assertThatThrownBy(() -> start(disk(backup + "-2"))).hasMessageContaining("AUTH_FILE");
    }
    EmbeddedNode again = startSecured(disk("online-2"));
    assertThat(run(0, "get", "k")).contains("secret");
    again.stop();
    start(disk("offline-2"), "UNSECURED_START=allow");
    try (QuorateClient anyone = QuorateClient.connect(url)) {
      assertThat(anyone.get("k").map(KeyValue::text)).contains("secret");
    }
  }

  @Test
  void onlyAVariableCanHaveACommentAfterTheDirectory() {
    start();
    run(0, "backup", path("backup"));
    commandVariables.put("DATA_DIR", path("data # a note"));

    assertThat(run(2, "restore", path("backup"))).contains("DATA_DIR", "a line of its own");
    run(0, "restore", path("backup"), "--data-dir", path("attempt #2"));
  }

  @Test
  void backupOfASecuredNodeWithoutADiskIsMarked() {
    EmbeddedNode secured = startSecured();
    run(0, "put", "k", "secret");
    run(0, "backup", path("backup"));
    secured.stop();
    assertThat(run(0, "restore", path("backup"), "--data-dir", path("data"), "--json"))
        .contains("\"secured\":true");
    assertThatThrownBy(() -> start(disk("data"))).hasMessageContaining("AUTH_FILE");
  }

  @Test
  void restoreOfAnEmptyPipeKeepsTheNodeFromStartingUntilItIsRepeated() {
    EmbeddedNode source = start();
    run(0, "put", "k", "value");
    run(0, "backup", path("backup"));
    source.stop();

    assertThat(run(1, "restore", "-", "--data-dir", path("data")))
        .hasLineCount(1)
        .contains("no node starts on");
    assertThatThrownBy(() -> start(disk("data"))).hasMessageContaining("run the restore again");
    assertThat(run(0, "restore", path("backup"), "--data-dir", path("data"), "--json"))
        .contains("\"secured\":false");
    assertThat(run(1, "restore", path("backup"), "--data-dir", path("data")))
        .contains("a finished restore");
    start(disk("data"));
    assertThat(run(0, "get", "k")).contains("value");
  }

  @Test
  void refusedFolderLeavesNoDirectory() throws IOException {
    Files.createFile(Files.createDirectory(files.resolve("backups")).resolve("backup.lock"));
    assertThat(run(1, "restore", path("backups"), "--data-dir", path("new/data"))).hasLineCount(1);
    assertThat(files.resolve("new")).doesNotExist();
  }

  private EmbeddedNode startSecured(String... settings) {
    String name = "client-" + nodes.size();
    String token = run(0, "token", name, "admin", "--file", path("clients"));
    commandVariables.put(
        "QUORATE_TOKEN",
        token.lines().filter(line -> line.startsWith("quorate_")).findFirst().orElseThrow());
    List<String> all = new ArrayList<>(Arrays.asList(settings));
    all.add("AUTH_FILE=" + path("clients"));
    all.add("CLUSTER_TOKEN=" + "t".repeat(16));
    return start(all.toArray(String[]::new));
  }

  private EmbeddedNode start(String... settings) {
    Map<String, String> variables = new HashMap<>();
    variables.put("ROLE", "leader");
    variables.put("BIND_ADDRESS", "127.0.0.1");
    variables.put("DATA_DIR", "none");
    variables.put("PORT", Integer.toString(port));
    variables.put("NODE_URL", url);
    variables.put("SEGMENT_BYTES", "4194304");
    variables.put("LEASE_MS", "300");
    for (String setting : settings) {
      String[] parts = setting.split("=", 2);
      variables.put(parts[0], parts[1]);
    }
    EmbeddedNode node = EmbeddedNode.start(variables);
    nodes.add(node);
    return node;
  }

  private String path(String name) {
    return files.resolve(name).toString();
  }

  private String disk(String name) {
    return "DATA_DIR=" + path(name);
  }

  /** Returns both outputs of a command, which must have this exit status. */
  private String run(int expectedStatus, String... arguments) {
    var printed = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            InputStream.nullInputStream(),
            printed,
            new PrintStream(printed, true, UTF_8),
            commandVariables);
    int status = CommandRunner.run("help", terminal, arguments);
    assertThat(status).as(printed.toString(UTF_8)).isEqualTo(expectedStatus);
    return printed.toString(UTF_8);
  }
}
