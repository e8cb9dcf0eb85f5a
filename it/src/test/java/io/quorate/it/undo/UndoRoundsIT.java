package io.quorate.it.undo;

import static io.quorate.it.undo.BackupFolder.revisionOf;
import static io.quorate.it.undo.MixedWriter.COUNTERS;
import static io.quorate.it.undo.MixedWriter.VALUES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.client.Revision;
import io.quorate.it.Nodes;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.ClusterPlan;
import io.quorate.it.support.cluster.NodeHandle;
import io.quorate.it.support.process.DiskDirectory;
import io.quorate.it.support.process.ProcessNode;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.workload.LoadThreads;
import io.quorate.it.undo.Ledger.Change;
import io.quorate.it.undo.Ledger.Expiry;
import io.quorate.it.undo.Ledger.Span;
import io.quorate.it.undo.Ledger.Write;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills leaders and the backup while clients send every kind of write, and then compares earlier
 * states with the clients' {@link Ledger}. {@code -Dquorate.rounds} sets the number of kills, and
 * {@code -Dquorate.seed} repeats the random choices.
 */
@Tag("tls")
final class UndoRoundsIT {

  private static final int ROUNDS_PER_CLUSTER = 12;
  private static final int CLIENTS = 4;
  private static final int MIN_WRITES = 20;
  private static final int MAX_WRITES = 200;

  // The number of checks for each cluster.
  private static final int EXPORTS = 20;
  private static final int RESTORES = 2;
  private static final int REVERTS = 6;
  private static final int HISTORIES = 4;
  private static final int TIMES = 5;

  /** Who is killed in a round. */
  private enum Victims {
    LEADER,
    BACKUP,
    /** The backup, which restarts only after a failover. */
    BACKUP_THEN_LEADER,
    /** The leader, and the backup while it looks for another node. */
    LEADER_THEN_BACKUP
  }

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void earlierStatesEqualTheClientsRecordWhoeverIsKilled() {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    int rounds = Integer.getInteger("quorate.rounds", Victims.values().length);
    System.out.println("seed of the rounds: " + seed + " (-Dquorate.seed), rounds: " + rounds);
    SplittableRandom random = new SplittableRandom(seed);
    for (int done = 0; done < rounds; done += ROUNDS_PER_CLUSTER) {
      new Trial("from-round-" + (done + 1), random.split())
          .run(Math.min(ROUNDS_PER_CLUSTER, rounds - done));
    }
  }

  /** Some rounds with one cluster and one folder, and their checks. */
  private final class Trial {
    private final String name;
    private final SplittableRandom random;
    private final Path directory;
    private final Cluster cluster;
    private final BackupFolder folder;
    private final Ledger ledger = new Ledger();

    Trial(String name, SplittableRandom random) {
      this.name = name;
      this.random = random;
      directory = nodes.directory().resolve(name);
      cluster = nodes.processesOn(directory, ClusterPlan.withDisks(2).withElections());
      folder = new BackupFolder(directory.resolve("backups"));
    }

    void run(int rounds) {
      BackupProcess backup;
      Revision base;
      try (var load = new LoadThreads()) {
        for (int number = 1; number <= CLIENTS; number++) {
          var writer = new MixedWriter("client-" + number, random.split(), cluster, ledger);
          load.start(() -> writer.run(load::isStopping));
        }
        try {
          awaitWrites();
          backup = backups.start(folder, cluster.nodes());
          base = folder.awaitBase();
          List<Victims> left = new ArrayList<>();
          for (int round = 1; round <= rounds; round++) {
            if (left.isEmpty()) {
              left.addAll(List.of(Victims.values()));
            }
            backup = round(left.remove(random.nextInt(left.size())), backup);
          }
          awaitWrites();
        } finally {
          load.requestStop();
          load.await(LedgerClient.RETRY_LIMIT);
        }
      }
      folder.awaitWrite(ledger.newest());
      check(base);
      backup.stop();
      cluster.nodes().forEach(NodeHandle::kill);
    }

    /** Returns the backup that runs after the round. */
    private BackupProcess round(Victims victims, BackupProcess backup) {
      awaitWrites();
      assertThat(backup.isRunning()).as("the backup runs").isTrue();
      NodeHandle leader = cluster.awaitSettled().leader();
      System.out.println("killing " + victims + " at " + ledger.newest());
      switch (victims) {
        case LEADER -> leader.kill();
        case BACKUP -> backup.kill();
        case BACKUP_THEN_LEADER -> {
          backup.kill();
          awaitWrites();
          leader.kill();
        }
        case LEADER_THEN_BACKUP -> {
          leader.kill();
          backup.kill();
        }
      }
      awaitWrites();
      BackupProcess next =
          victims == Victims.LEADER ? backup : backups.start(folder, cluster.nodes());
      // A restarted node may have a shorter history, so the next round waits for the backup.
      folder.awaitWrite(ledger.newest());
      if (!leader.isRunning()) {
        leader.start();
      }
      return next;
    }

    private void awaitWrites() {
      int count = ledger.size() + random.nextInt(MIN_WRITES, MAX_WRITES);
      Eventually.asserted(() -> assertThat(ledger.size()).as("writes").isGreaterThan(count));
    }

    private void check(Revision base) {
      JsonNode report = folder.verify();
      assertThat(report.path("gaps")).as("%s", report).isEmpty();
      assertThat(report.required("covered")).as("%s", report).hasSize(1);
      ledger.assertStateAt(ledger.newest(), States.servedBy(cluster.leader()));
      List<Write> covered =
          ledger.writes().stream()
              .filter(write -> write.changes().get(0).revision().isAfter(base))
              .toList();
      System.out.println(covered.size() + " writes from " + base + " to " + ledger.newest());

      ledger.assertStateAt(base, folder.stateAt(base));
      checkExports(covered);
      checkPlantedFault(covered);
      checkHistories(base, covered);
      checkExpiryInHistory(base);
      checkTimes(covered);
      checkRestores(covered);
      checkReverts(covered);
    }

    private void checkExports(List<Write> covered) {
      List<Revision> revisions = new ArrayList<>(List.of(ledger.newest()));
      for (int index = 1; index < covered.size(); index++) {
        Revision before = covered.get(index - 1).last();
        Revision after = covered.get(index).last();
        if (before.epoch() != after.epoch()) {
          revisions.addAll(List.of(before, after));
        }
      }
      for (int number = 0; number < EXPORTS; number++) {
        revisions.add(revision(covered, number));
      }
      revisions.forEach(revision -> ledger.assertStateAt(revision, folder.stateAt(revision)));
    }

    /** A true state must not pass for the state that is one write later. */
    private void checkPlantedFault(List<Write> covered) {
      Revision add = pick(changes(covered.subList(1, covered.size()), COUNTERS)).revision();
      int before = (int) covered.stream().filter(write -> add.isAfter(write.last())).count();
      Map<String, Value> stale = folder.stateAt(covered.get(before - 1).last());
      assertThatThrownBy(() -> ledger.assertStateAt(covered.get(before).last(), stale))
          .isInstanceOf(AssertionError.class);
    }

    private void checkHistories(Revision base, List<Write> covered) {
      Map<Revision, Span> spans = new HashMap<>();
      covered.forEach(
          write -> write.changes().forEach(change -> spans.put(change.revision(), write.span())));
      for (int number = 0; number < HISTORIES; number++) {
        String prefix = number == 0 ? COUNTERS : VALUES;
        List<Change> changes = changes(covered, prefix);
        String key = pick(changes).key();
        List<JsonNode> rows =
            folder.history(key).stream()
                .filter(row -> revisionOf(row, "revision").isAfter(base))
                .toList();
        assertThat(rows.stream().map(UndoRoundsIT::changeOf))
            .as("history of %s", key)
            .containsExactlyElementsOf(
                changes.stream().filter(change -> change.key().equals(key)).toList());
        for (JsonNode row : rows) {
          Span span = Objects.requireNonNull(spans.get(revisionOf(row, "revision")));
          assertThat(row.required("latest_ms").asLong())
              .as("%s of a write in %s", row, span)
              .isGreaterThanOrEqualTo(span.sentMillis());
          assertThat(row.path("earliest_ms").asLong())
              .as("%s of a write in %s", row, span)
              .isLessThanOrEqualTo(span.confirmedMillis());
        }
      }
    }

    private void checkExpiryInHistory(Revision base) {
      Expiry expiry =
          pick(ledger.expiries().stream().filter(one -> one.present().isAfter(base)).toList());
      for (String key : expiry.keys()) {
        List<JsonNode> rows = folder.history(key);
        JsonNode last = rows.get(rows.size() - 1);
        assertThat(last.required("event").asText()).as("%s", rows).isEqualTo("expire");
        assertThat(revisionOf(last, "revision"))
            .isStrictlyBetween(expiry.present(), expiry.absent());
      }
    }

    /** The state at a time has no write that was sent later. */
    private void checkTimes(List<Write> covered) {
      long firstMillis = folder.verify().at("/covered/0/from_ms").asLong();
      List<Write> timed =
          covered.stream().filter(write -> write.span().sentMillis() > firstMillis).toList();
      for (int number = 0; number < TIMES; number++) {
        Write later = pick(timed);
        Instant time = Instant.ofEpochMilli(later.span().sentMillis() - 1);
        Revision chosen = folder.restore(time, directory.resolve("at-time-" + number));
        assertThat(chosen).as("the revision at %s", time).isLessThan(later.last());
        ledger.assertStateAt(chosen, folder.stateAt(time));
      }
    }

    private void checkRestores(List<Write> covered) {
      for (int number = 0; number < RESTORES; number++) {
        Revision revision = revision(covered, number);
        String nodeName = name + "-restored-" + number;
        var disk = new DiskDirectory(directory.resolve(nodeName + ".disk"));
        assertThat(folder.restore(revision, disk.path())).isLessThanOrEqualTo(revision);
        ProcessNode node = nodes.unstarted(nodeName, SingleNode.PLAN.nodeVariables(), disk);
        node.start();
        ledger.assertRestoredStateAt(revision, States.servedBy(node));
        node.kill();
      }
    }

    /** Each revert starts from the result of the last, so some go forward in time. */
    private void checkReverts(List<Write> covered) {
      Map<String, Value> expected = ledger.stateAt(ledger.newest());
      for (int number = 0; number < REVERTS; number++) {
        Revision revision = revision(covered, number);
        String prefix = pick(List.of("", "", VALUES, VALUES + "1"));
        List<Object> command = new ArrayList<>(List.of("revert", prefix, "--yes"));
        command.addAll(List.of("--from", folder.path(), "--at", revision));
        if (prefix.isEmpty()) {
          command.add("--all-keys");
        }
        CommandRun run = Commands.runUnderOneLeader(cluster, command.toArray());
        String printed = run.printedWith(0);
        expected = ledger.revertedTo(revision, prefix, expected);
        assertThat(States.servedBy(cluster.leader()))
            .as("after %s%n%s", command, printed)
            .containsExactlyInAnyOrderEntriesOf(expected);
      }
    }

    /** A random revision. For odd numbers, the revision is inside a batch. */
    private Revision revision(List<Write> covered, int number) {
      if (number % 2 == 0) {
        return pick(covered).last();
      }
      List<Change> batch =
          pick(covered.stream().filter(write -> write.changes().size() > 1).toList()).changes();
      return pick(batch.subList(0, batch.size() - 1)).revision();
    }

    private <T> T pick(List<T> choices) {
      // One draw whatever the size, so that a seed repeats the later choices.
      return choices.get((int) (random.nextDouble() * choices.size()));
    }
  }

  private static List<Change> changes(List<Write> writes, String prefix) {
    return writes.stream()
        .flatMap(write -> write.changes().stream())
        .filter(change -> change.key().startsWith(prefix))
        .toList();
  }

  private static Change changeOf(JsonNode row) {
    String event = row.required("event").asText();
    assertThat(event).as("%s", row).isIn("put", "delete");
    Value value = event.equals("put") ? Value.of(row) : null;
    return new Change(revisionOf(row, "revision"), row.required("key").asText(), value);
  }
}
