package io.quorate.admin.importer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.KeyValue;
import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandRunner;
import io.quorate.command.ExitStatus;
import io.quorate.command.LoopbackPort;
import io.quorate.command.Terminal;
import io.quorate.node.EmbeddedNode;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports of lost writes. JSON is written with single quotes. */
final class RollbackImportTest {
  private static final String COMPLETE = "rollback-1.1-1.9.jsonl";
  private static final String EXPIRED = "'expires_at_ms':1";
  private static final String PUT = "'value':'lost'";
  private static final String DELETE = "'deleted':true";
  private static final int HISTORY_BYTES = 4 << 20;

  private final int port = LoopbackPort.next();
  private final String url = "http://127.0.0.1:" + port;
  private final EmbeddedNode node =
      EmbeddedNode.start(
          Map.of(
              "ROLE",
              "leader",
              "DATA_DIR",
              "none",
              "PORT",
              Integer.toString(port),
              "BACKLOG_BYTES",
              Integer.toString(HISTORY_BYTES)));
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
    loseWrite(key, PUT + "," + fields);
  }

  /** Adds a lost write that came after all of the cluster's writes so far. */
  private void loseWrite(String key, String fields) {
    String revision = client.delete("another key").revision().toString();
    lines.add("{'key':'" + key + "','revision':'" + revision + "'," + fields + "}");
  }

  private String importFile(String name, String... flags) throws IOException {
    return importFile(ExitStatus.OK, name, flags);
  }

  private String importFile(int expectedStatus, String name, String... flags) throws IOException {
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
    assertThat(status).as(printed.toString(UTF_8)).isEqualTo(expectedStatus);
    return printed.toString(UTF_8);
  }

  private List<String> pairs() {
    List<String> pairs = new ArrayList<>();
    client.list("k/").forEach(entry -> pairs.add(entry.key() + "=" + entry.text()));
    return pairs;
  }

  @Test
  void newerWritesAndDeletesAreKeptAndListedUnlessAFlagSaysOtherwise() throws IOException {
    List.of("k/old", "k/gone", "k/put", "k/cart", "k/revoked")
        .forEach(key -> client.put(key, "old"));
    List.of("k/old", "k/new", "k/put", "k/revoked").forEach(key -> loseWrite(key, PUT));
    List.of("k/gone", "k/cart").forEach(key -> loseWrite(key, DELETE));
    client.put("k/put", "newer");
    client.put("k/cart", "newer");
    client.delete("k/revoked");

    assertThat(importFile(COMPLETE, "--dry-run"))
        .contains("would import 2 keys; would delete 1 key; would skip 3 with a newer write");
    assertThat(importFile(COMPLETE))
        .contains("cluster: 'k/put'", "cluster: 'k/cart'", "cluster: 'k/revoked'");
    assertThat(importFile(COMPLETE)).contains("skipped 3 already in the cluster, 3 with a newer");
    assertThat(importFile(COMPLETE, "--if-absent")).contains("imported 0 keys");
    assertThat(pairs()).containsExactly("k/cart=newer", "k/new=lost", "k/old=lost", "k/put=newer");

    importFile(COMPLETE, "--overwrite-newer");
    assertThat(pairs()).containsExactly("k/new=lost", "k/old=lost", "k/put=lost", "k/revoked=lost");
  }

  @Test
  void lostDeleteOfALeaseSparesAKeyThatWasAttachedSince() throws IOException {
    client.write(Operation.put("k/lease", "").ttl(Duration.ofHours(1)));
    loseWrite("k/lease", DELETE);
    client.write(Operation.put("k/attached", "newer").lease("k/lease"));
    assertThat(importFile(COMPLETE)).contains("cluster: 'k/lease'");
    assertThat(pairs()).containsExactly("k/attached=newer", "k/lease=");
  }

  @Test
  void absentKeyIsLeftToTheUserOnceTheHistoryIsGone() throws IOException {
    client.put("k/old", "old");
    List.of("k/old", "k/absent", "k/put").forEach(key -> loseWrite(key, PUT));
    client.put("k/put", "newer");
    for (int i = 0; i < 40; i++) {
      client.put("filler", new byte[HISTORY_BYTES / 16]);
    }

    assertThat(importFile(ExitStatus.CONDITION_FAILED, COMPLETE))
        .contains("deleted since: 'k/absent'", "--if-absent");
    assertThat(pairs()).containsExactly("k/old=lost", "k/put=newer");
    importFile(COMPLETE, "--if-absent");
    assertThat(pairs()).containsExactly("k/absent=lost", "k/old=lost", "k/put=newer");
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
