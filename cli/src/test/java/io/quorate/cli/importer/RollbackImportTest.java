package io.quorate.cli.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of lost writes whose values have ended. JSON is written with single quotes. */
final class RollbackImportTest {
  private static final String COMPLETE = "rollback-1.1-1.9.jsonl";
  private static final String EXPIRED = "'expires_at_ms':1";

  private final int port = LoopbackPort.next();
  private final String url = "http://127.0.0.1:" + port;
  private final EmbeddedNode node =
      EmbeddedNode.start(
          Map.of("ROLE", "leader", "DATA_DIR", "none", "PORT", Integer.toString(port)));
  private final QuorateClient client = QuorateClient.connect(url);
  private final List<String> lines = new ArrayList<>();

  @TempDir Path directory;

  @AfterEach
  void stop() {
    client.close();
    node.kill();
  }

  /** Gives the key a value in the cluster, and adds a lost write that came after it. */
  private void loseWriteOver(String key, String fields) {
    client.put(key, "replaced");
    String revision = client.delete("another key").revision().toString();
    lines.add("{'key':'" + key + "','revision':'" + revision + "','value':'lost'," + fields + "}");
  }

  private String importFile(String name, String... flags) throws IOException {
    Path file =
        Files.writeString(directory.resolve(name), String.join("\n", lines).replace('\'', '"'));
    List<String> arguments = new ArrayList<>(List.of("import", file.toString(), "--url", url));
    arguments.addAll(List.of(flags));
    var printed = new ByteArrayOutputStream();
    var terminal =
        new Terminal(
            InputStream.nullInputStream(),
            printed,
            new PrintStream(printed, true, UTF_8),
            Map.of("TMPDIR", directory.toString()));
    int status = CommandRunner.run("help", terminal, arguments.toArray(String[]::new));
    assertThat(status).as(printed.toString(UTF_8)).isZero();
    return printed.toString(UTF_8);
  }

  @Test
  void replacedValueIsDeletedIfTheLostOneHasExpiredOrItsLeaseIsGone() throws IOException {
    loseWriteOver("expired", EXPIRED);
    loseWriteOver("session", EXPIRED);
    loseWriteOver("attached", "'lease':'session'");
    loseWriteOver("orphan", "'lease':'never-existed'");
    loseWriteOver("in-grace", EXPIRED + ",'grace_ms':600000");
    // This value moves the entries to the temporary file.
    lines.add("{'key':'large','value':'" + "v".repeat(1 << 20) + "'}");
    lines.add("{'key':'absent','revision':'1.1','value':''," + EXPIRED + "}");

    assertThat(importFile(COMPLETE)).contains("imported 2 keys; deleted 4 keys");
    assertThat(client.list("")).extracting(KeyValue::key).containsExactly("in-grace", "large");
    assertThat(importFile(COMPLETE)).doesNotContain("deleted", "warning");
  }

  @Test
  void valueThatWasWrittenAfterTheLostOneStaysAndIsNamed() throws IOException {
    loseWriteOver("lock", EXPIRED);
    client.put("lock", "new holder");
    assertThat(importFile(COMPLETE, "--json")).contains("'lock'", "\"kept_newer\":1");
    assertThat(client.get("lock").map(KeyValue::text)).contains("new holder");
  }

  @Test
  void dryRunAndIfAbsentCountTheDeleteAndKeepTheValue() throws IOException {
    loseWriteOver("token", EXPIRED);
    assertThat(importFile(COMPLETE, "--dry-run")).contains("would delete 1 key");
    assertThat(importFile(COMPLETE, "--if-absent")).contains("1 to delete");
    assertThat(client.get("token")).isPresent();
  }

  @Test
  void expiredEntryOfAnExportOrAListingDeletesNothing() throws IOException {
    loseWriteOver("listed", EXPIRED + ",'epoch':1,'version':2");
    client.put("exported", "today");
    lines.add("{'key':'exported','value':''," + EXPIRED + "}");
    assertThat(importFile("dump.jsonl").strip()).isEqualTo("imported 0 keys; skipped 2 expired");
    assertThat(client.list("")).hasSize(2);
  }

  @Test
  void partialFileIsReported() throws IOException {
    loseWriteOver("token", EXPIRED);
    assertThat(importFile("rollback-1.1-1.9-partial.jsonl")).contains("may lack some");
  }
}
