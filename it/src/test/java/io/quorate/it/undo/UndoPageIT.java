package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.client.Revision;
import io.quorate.command.process.Launcher;
import io.quorate.it.Nodes;
import io.quorate.it.cli.Installation;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.Command;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Runs every command of docs/operate/undo.md as printed, with the archive's launcher. A text block
 * is the output of the command before it.
 */
final class UndoPageIT {

  private static final Pattern BLOCK =
      Pattern.compile("(?s)```sh\n(.*?)```\n(?:```text\n(.*?)```)?");

  private static final Pattern UNDO_FILE = Pattern.compile("\\S+quorate-undo-\\d+\\.jsonl\\S*");

  @RegisterExtension private final Nodes nodes = new Nodes();
  private final List<Process> background = new ArrayList<>();

  private record Block(List<String> commands, String output) {}

  @Test
  void commandsBringBackTheDeletedKeysAndPrintWhatThePageShows() throws IOException {
    ProcessNode node = nodes.unstarted("node", SingleNode.PLAN);
    node.start();
    var ledger = new Ledger();
    var client = new LedgerClient(List.of(node), ledger);
    client.put("config/limits", "50");
    client.put("config/name", "shop");
    Revision good = client.put("config/limits", "100");
    Path directory = Files.createDirectory(nodes.directory().resolve("operator"));
    var installation = new Installation(directory);
    installation.set("QUORATE_URL", node.url());
    installation.set("TMPDIR", directory.toString());
    var folder = new BackupFolder(directory.resolve("backups"));

    List<Block> blocks = blocks();
    assertThat(blocks).anyMatch(block -> !block.output().isEmpty());
    for (Block block : blocks) {
      String printed = "";
      for (String command : block.commands()) {
        if (command.endsWith("&")) {
          Path log = nodes.directory().resolve("backup.log");
          background.add(
              Command.start(installation.script(command + " wait").redirectOutput(log.toFile())));
          folder.awaitBase();
        } else {
          Command run = Command.run(installation.script(command));
          assertThat(run.status()).as("%s%n%s", command, run.printed()).isZero();
          printed = run.printed();
        }
      }
      assertThat(UNDO_FILE.matcher(printed).replaceAll("/tmp/quorate-undo-4711.jsonl"))
          .endsWith(block.output());
    }

    ledger.assertStateAt(good, States.servedBy(node));
    ProcessNode restored =
        nodes.unstarted(
            "restored",
            SingleNode.PLAN.nodeVariables(),
            new DiskDirectory(directory.resolve("restored")));
    restored.start();
    ledger.assertStateAt(good, States.servedBy(restored));
  }

  private static List<Block> blocks() throws IOException {
    String page = Files.readString(Path.of("../docs/operate/undo.md")).replace("\r\n", "\n");
    return BLOCK
        .matcher(page)
        .results()
        .map(
            match ->
                new Block(
                    match.group(1).lines().toList(),
                    Objects.requireNonNullElse(match.group(2), "")))
        .toList();
  }

  @AfterEach
  void stopTheBackup() {
    background.forEach(Launcher::killTree);
  }
}
