package io.quorate.it.undo;

import static io.quorate.it.undo.BackupFolder.revisionOf;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.access.Secrets;
import io.quorate.client.Revision;
import io.quorate.command.LoopbackPort;
import io.quorate.it.Nodes;
import io.quorate.it.durability.SmallDisk;
import io.quorate.it.support.client.Certificates;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The life of a continuous backup of one node: stops, gaps, a full disk and the end of --keep. */
final class ContinuousBackupIT {

  /** The exit status of {@code verify} for a sound folder that is too old. */
  private static final int BEHIND = 4;

  private static final int SMALL_BACKLOG_BYTES = 16 << 10;
  private static final String LARGE = "x".repeat(4096);

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);
  private final Ledger ledger = new Ledger();

  @Test
  @Tag("tls")
  void backupWaitsForItsClusterAndKeepsItsFolderToItself() throws IOException {
    ProcessNode node = nodes.unstarted("node", SingleNode.PLAN);
    BackupFolder folder = backups.folder();
    BackupProcess backup = backups.start(folder, List.of(node));
    Eventually.asserted(() -> assertThat(backup.warnings()).isNotEmpty());
    Commands.offline("verify", folder.path()).printedWith(1);
    node.start();
    folder.awaitBase();

    BackupProcess second = backups.start(folder, List.of(node));

    assertThat(second.awaitExit()).isEqualTo(1);
    assertThat(second.printed()).contains(folder.path().toString());
    assertFollows(folder, clientOf(node).put("key", "value"));
    assertThat(permissions(folder.path())).isEqualTo("rwx------");
    for (Path file : folder.files("*")) {
      assertThat(permissions(file)).as("%s", file).isEqualTo("rw-------");
    }
  }

  @Test
  void maxAgeFailsOnlyWhileTheBackupOrItsClusterIsDown() {
    ProcessNode node = startNode(SingleNode.PLAN);
    BackupFolder folder = backups.folder();
    BackupProcess backup = backups.start(folder, List.of(node));
    folder.awaitBase();
    assertFollows(folder, clientOf(node).put("key", "value"));

    // An idle cluster does not make the backup old.
    long idleMillis = System.currentTimeMillis();
    Eventually.asserted(
        () ->
            assertThat(folder.verify().at("/covered/0/to_ms").asLong()).isGreaterThan(idleMillis));
    awaitMaxAgeStatus(folder, 0);

    node.kill();
    awaitMaxAgeStatus(folder, BEHIND);
    node.start();
    awaitMaxAgeStatus(folder, 0);

    backup.stop();
    awaitMaxAgeStatus(folder, BEHIND);
    Commands.offline("verify", folder.path(), "--max-age", "1h").printedWith(0);
  }

  private static void awaitMaxAgeStatus(BackupFolder folder, int status) {
    Eventually.asserted(
        () -> {
          Commands.offline("verify", folder.path(), "--max-age", "2s").printedWith(status);
          Commands.offline("verify", folder.path(), "--max-age", "2s", "--quick")
              .printedWith(status);
        });
  }

  @Test
  void gapIsRecordedAndItsMomentsAreRefusedWithTheNearestOnes() {
    ProcessNode node =
        startNode(SingleNode.PLAN.everywhere("BACKLOG_BYTES", "" + SMALL_BACKLOG_BYTES));
    LedgerClient client = clientOf(node);
    BackupFolder folder = backups.folder();
    BackupProcess first = backups.start(folder, List.of(node));
    folder.awaitBase();
    Revision before = client.put("deleted-in-the-gap", "value");
    folder.awaitWrite(before);
    first.stop();
    Revision inside = client.delete("deleted-in-the-gap");
    Instant insideTime = Instant.ofEpochMilli(System.currentTimeMillis());
    for (int bytes = 0; bytes < 4 * SMALL_BACKLOG_BYTES; bytes += LARGE.length()) {
      client.put("large", LARGE + bytes);
    }
    Revision after = ledger.newest();

    backups.start(folder, List.of(node)).awaitEvent("gap");
    folder.awaitWrite(after);

    JsonNode report = folder.verify();
    assertThat(report.required("gaps")).as("%s", report).hasSize(1);
    assertThat(revisionOf(report.at("/covered/0"), "to")).isEqualTo(before);
    assertThat(revisionOf(report.at("/covered/1"), "from")).isEqualTo(after);
    Path disk = nodes.directory().resolve("refused.disk");
    for (Object moment : List.of(inside, insideTime)) {
      for (CommandRun refused :
          List.of(
              folder.export(moment),
              Commands.offline("restore", folder.path(), "--at", moment, "--data-dir", disk),
              Commands.run(
                  List.of(node),
                  "revert",
                  "large",
                  "--from",
                  folder.path(),
                  "--at",
                  moment,
                  "--yes"))) {
        assertThat(refused.printedWith(1)).contains(before.toString(), after.toString());
      }
    }
    assertThat(disk).doesNotExist();
    ledger.assertStateAt(after, States.servedBy(node));
    ledger.assertStateAt(before, folder.stateAt(before));
    ledger.assertStateAt(after, folder.stateAt(after));
    assertFollows(folder, client.put("later", "value"));
  }

  @Test
  void backupOutlastsAFullDiskAndThenCatchesUpWithoutAGap() {
    Path mountPoint = nodes.directory().resolve("small");
    try (SmallDisk disk = SmallDisk.mount(mountPoint, 4)) {
      ProcessNode node = startNode(SingleNode.PLAN);
      LedgerClient client = clientOf(node);
      var folder = new BackupFolder(mountPoint.resolve("backups"));
      BackupProcess backup = backups.start(folder, List.of(node));
      folder.awaitBase();
      List<Revision> revisions = new ArrayList<>(List.of(client.put("key", "before")));
      folder.awaitWrite(revisions.get(0));

      disk.fill();
      for (int number = 0; number < 10; number++) {
        revisions.add(client.put("large-" + number, LARGE));
      }
      Eventually.asserted(() -> assertThat(backup.warnings()).contains("No space left"));
      Revision saved = folder.newest();
      assertThat(saved).isLessThan(ledger.newest());
      ledger.assertStateAt(saved, folder.stateAt(saved));

      disk.freeSpace();
      assertFollows(folder, client.put("key", "after"));
      assertThat(folder.verify().path("gaps")).isEmpty();
      revisions.forEach(revision -> ledger.assertStateAt(revision, folder.stateAt(revision)));
      backup.stop();
    }
  }

  @Test
  void keepDeletesOldStatesButNeverTheLastBase() {
    ProcessNode node = startNode(SingleNode.PLAN);
    LedgerClient client = clientOf(node);
    client.put("only-in-bases", "value");
    Revision old = client.put("secret", "deleted soon");
    BackupFolder folder = backups.folder();
    BackupProcess backup = backups.start(folder, List.of(node), "--keep", "2s");
    folder.awaitBase();
    client.delete("secret");

    // The folder is read while the backup adds and deletes files, and must always be sound.
    Eventually.present(
        "the end of the old state",
        () -> {
          client.put("changing", "" + ledger.size());
          assertThat(folder.newestState()).containsKey("only-in-bases");
          return revisionOf(folder.verify().at("/covered/0"), "from").isAfter(old) ? true : null;
        });
    backup.awaitEvent("expired");
    folder.export(old).printedWith(1);

    folder.awaitWrite(ledger.newest());
    node.kill();
    Eventually.asserted(
        () -> assertThat(folder.verify().required("age_ms").asLong()).isGreaterThan(4000));
    backup.stop();
    BackupProcess restarted = backups.start(folder, List.of(node), "--keep", "2s");
    Eventually.asserted(() -> assertThat(restarted.warnings()).isNotEmpty());
    restarted.stop();
    ledger.assertStateAt(ledger.newest(), folder.newestState());
  }

  @Test
  @Tag("tls")
  @Tag("tls-only")
  void backupExitsIfItsTokenOrTheNodesCertificateIsRefused() throws IOException {
    ProcessNode node = startNode(SingleNode.PLAN);
    Map<String, String> wrongFiles =
        Map.of("QUORATE_TOKEN_FILE", Secrets.newToken(), "QUORATE_CA", new Certificates().pem());
    for (Map.Entry<String, String> wrong : wrongFiles.entrySet()) {
      Path file = Files.writeString(nodes.directory().resolve(wrong.getKey()), wrong.getValue());
      Map<String, String> variables = Commands.variables(List.of(node));
      variables.put(wrong.getKey(), file.toString());

      BackupProcess backup = backups.start(backups.folder(), variables);

      assertThat(backup.awaitExit()).as(wrong.getKey()).isEqualTo(1);
    }
  }

  @Test
  @Tag("tls")
  @Tag("tls-only")
  void nodeThatIsDownDoesNotHideAnUnknownCa() throws IOException {
    ProcessNode node = startNode(SingleNode.PLAN);
    Path otherCa = Files.writeString(nodes.directory().resolve("ca"), new Certificates().pem());
    Map<String, String> variables = Commands.variables(List.of(node));
    variables.put("QUORATE_CA", otherCa.toString());
    variables.put("QUORATE_URL", node.url() + ",https://127.0.0.1:" + LoopbackPort.next());

    BackupProcess backup = backups.start(backups.folder(), variables);

    assertThat(backup.awaitExit()).isEqualTo(1);
    assertThat(backup.warnings()).contains("does not trust", "restart the backup");
  }

  private ProcessNode startNode(ClusterPlan plan) {
    ProcessNode node = nodes.unstarted("node", plan);
    node.start();
    return node;
  }

  private LedgerClient clientOf(ProcessNode node) {
    return new LedgerClient(List.of(node), ledger);
  }

  private void assertFollows(BackupFolder folder, Revision write) {
    folder.awaitWrite(write);
    ledger.assertStateAt(write, folder.stateAt(write));
  }

  private static String permissions(Path path) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(path));
  }
}
