package io.quorate.it.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.Revision;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.util.Command;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Reverts a cluster that has no other writers, and later runs each printed undo command. Each
 * revert starts from the result of the last, so some go forward in time.
 */
final class Reverts {

  /** The nodes' {@code BACKLOG_BYTES}, which outlasts every absence of the backup. */
  static final int HISTORY_BYTES = 12 << 20;

  private static final int FILLER_BYTES = 512 << 10;
  private static final int KEYS_LEFT = 3;

  /** A printed command, and the state that it must bring back. */
  private record Undo(String command, Map<String, Value> state) {}

  private final Cluster cluster;
  private final BackupFolder folder;
  private final Ledger ledger;
  private final Map<String, String> variables;
  private final Deque<Undo> undos = new ArrayDeque<>();
  private Map<String, Value> expected;

  Reverts(Cluster cluster, BackupFolder folder, Ledger ledger, Path temporary) {
    this.cluster = cluster;
    this.folder = folder;
    this.ledger = ledger;
    this.variables = Commands.variables(cluster.nodes());
    this.variables.put("TMPDIR", temporary.toString());
    this.expected = ledger.stateAt(ledger.newest());
  }

  /** Leaves keys with a time to live alone, and must say so if it owes one of them its value. */
  void revert(String prefix, Revision revision) {
    CommandRun run = run(prefix, revision);
    Map<String, Value> reverted = ledger.revertedTo(revision, prefix, expected);
    Set<String> left = ledger.keysNotBack(revision, prefix, reverted);
    left.removeIf(key -> !key.startsWith(MixedWriter.VALUES));
    assertThat(run.exitStatus())
        .as("%s, which leaves %s", run, left)
        .isEqualTo(left.isEmpty() ? 0 : KEYS_LEFT);
    assertThat(
            Commands.rows(run.out()).stream()
                .filter(row -> row.path("action").asText().equals("left"))
                .map(row -> row.required("key").asText()))
        .containsExactlyInAnyOrderElementsOf(left);
    onApplied(run, reverted);
  }

  /** For a prefix without leases, which must then be exactly as it was. */
  void revertExpiring(String prefix, Revision revision) {
    CommandRun run = run(prefix, revision, "--expiring");
    run.printedWith(0);
    onApplied(run, ledger.whollyRevertedTo(revision, prefix, expected));
  }

  /** The same for a time, which may be refused. */
  void revertExpiring(String prefix, Instant time) {
    long version = confirmedVersion();
    CommandRun run = run(prefix, time, "--expiring");
    if (run.exitStatus() != 0) {
      run.printedWith(1);
      assertThat(confirmedVersion()).as("the version after %s", run).isEqualTo(version);
      return;
    }
    Revision revision = BackupFolder.revisionOf(summary(run), "revision");
    ledger.assertRevisionAt(time, revision);
    onApplied(run, ledger.whollyRevertedTo(revision, prefix, expected));
  }

  private long confirmedVersion() {
    return cluster.awaitLeader().leader().client().status().required("confirmed_version").asLong();
  }

  private CommandRun run(String prefix, Object moment, String... flags) {
    List<Object> command = new ArrayList<>(List.of("revert", prefix, "--yes", "--json"));
    command.addAll(List.of("--from", folder.path(), "--at", moment));
    command.addAll(List.of(flags));
    if (prefix.isEmpty()) {
      command.add("--all-keys");
    }
    return Commands.runUnderOneLeader(cluster, variables, command);
  }

  private static JsonNode summary(CommandRun run) {
    List<JsonNode> rows = Commands.rows(run.out());
    return rows.get(rows.size() - 1);
  }

  private void onApplied(CommandRun run, Map<String, Value> reverted) {
    assertState(run, reverted);
    JsonNode command = summary(run).required("command");
    if (command.isNull()) {
      assertThat(reverted).as("the state after %s, which offers no undo", run).isEqualTo(expected);
    } else {
      undos.push(new Undo(command.asText(), expected));
    }
    expected = reverted;
  }

  private void assertState(CommandRun run, Map<String, Value> state) {
    assertThat(States.servedBy(cluster.leader()))
        .as("after %s", run)
        .containsExactlyInAnyOrderEntriesOf(state);
  }

  /** Runs the undo commands, newest first, once no node has the reverts in its history. */
  void undoAll() {
    assertThat(undos).as("the undo commands").isNotEmpty();
    replaceHistory();
    while (!undos.isEmpty()) {
      Undo undo = undos.pop();
      CommandRun run = Commands.runUnderOneLeader(cluster, variables, arguments(undo.command()));
      assertThat(run.exitStatus()).as("%s: %s", undo.command(), run).isZero();
      assertState(run, undo.state());
    }
  }

  private void replaceHistory() {
    var client = new LedgerClient(cluster.nodes(), new Ledger());
    String filler = "x".repeat(FILLER_BYTES);
    Revision first = client.put("filler", filler);
    for (int bytes = 0; bytes < HISTORY_BYTES + 4 * FILLER_BYTES; bytes += FILLER_BYTES) {
      client.put("filler", filler);
    }
    client.delete("filler");
    cluster.awaitSettled();
    for (NodeHandle node : cluster.nodes()) {
      Eventually.asserted(
          () ->
              assertThat(node.client().request("/v1/watch?key=none&after=" + first).status())
                  .as("a watch from before the filler")
                  .isEqualTo(410));
    }
  }

  /** The arguments that a shell gives to {@code quorate} for this command. */
  private static List<String> arguments(String command) {
    String script = "quorate() { printf '%s\\n' \"$@\"; }; " + command;
    return Command.output(new ProcessBuilder("sh", "-c", script)).lines().toList();
  }
}
