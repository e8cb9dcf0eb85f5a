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
import io.quorate.it.support.process.FakeWallClock;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import io.quorate.it.support.workload.LoadThreads;
import io.quorate.it.undo.Ledger.Change;
import io.quorate.it.undo.Ledger.Expiry;
import io.quorate.it.undo.Ledger.Span;
import io.quorate.it.undo.Ledger.Write;
import io.quorate.it.undo.Restores.Interruption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Kills leaders, and kills or pauses the backup or moves its clock, while clients send every kind
 * of write. Then compares earlier states, interrupted restores, reverts and their undo commands
 * with the clients' {@link Ledger}. {@code -Dquorate.rounds} sets the number of faults, and {@code
 * -Dquorate.seed} repeats the random choices.
 */
@Tag("tls")
final class UndoRoundsIT {

  private static final int ROUNDS_PER_CLUSTER = 14;
  private static final int CLIENTS = 4;
  private static final int MIN_WRITES = 20;
  private static final int MAX_WRITES = 200;

  // The number of checks for each cluster. A longer run has more clusters.
  private static final int EXPORTS = 8;
  private static final int REVERTS = 3;
  private static final int HISTORIES = 2;
  private static final int TIMES = 3;

  /** Long enough that the state before a fault cannot pass for the state at its end. */
  private static final Duration LONG_FAULT = Ledger.TIME_TOLERANCE.plusMillis(500);

  /** The clock moves by multiples of this. Certificates are valid from an hour ago. */
  private static final Duration CLOCK_STEP = Duration.ofMinutes(30);

  private static final int MAX_CLOCK_STEPS = 10;

  /** What happens in a round. */
  private enum Fault {
    LEADER_KILLED,
    BACKUP_KILLED,
    /** The backup restarts only after a failover. */
    BACKUP_THEN_LEADER_KILLED,
    /** The backup is killed while it looks for another node. */
    LEADER_THEN_BACKUP_KILLED,
    BACKUP_PAUSED,
    CLOCK_AHEAD,
    CLOCK_BEHIND
  }

  @RegisterExtension private final Nodes nodes = new Nodes();
  @RegisterExtension private final BackupProcesses backups = new BackupProcesses(nodes);

  @Test
  @Timeout(value = 2, unit = TimeUnit.HOURS)
  void earlierStatesEqualTheClientsRecordAfterEveryFault() {
    long seed = Long.getLong("quorate.seed", System.nanoTime());
    int rounds = Integer.getInteger("quorate.rounds", Fault.values().length);
    System.out.println("seed of the rounds: " + seed + " (-Dquorate.seed), rounds: " + rounds);
    SplittableRandom random = new SplittableRandom(seed);
    FakeWallClock clock =
        FakeWallClock.create(Unchecked.get(() -> Files.createDirectories(nodes.directory())));
    for (int done = 0; done < rounds; done += ROUNDS_PER_CLUSTER) {
      new Trial("from-round-" + (done + 1), random.split(), clock)
          .run(Math.min(ROUNDS_PER_CLUSTER, rounds - done));
    }
  }

  /** Some rounds with one cluster and one folder, and their checks. */
  private final class Trial {
    private final SplittableRandom random;
    private final Path directory;
    private final Cluster cluster;
    private final BackupFolder folder;
    private final Ledger ledger = new Ledger();
    private final FakeWallClock clock;
    private final TimeProbes times;

    /** The end of each fault, where a backup is most likely to be wrong, and one later time. */
    private final List<Instant> probedTimes = new ArrayList<>();

    private final List<Instant> clockMoves = new ArrayList<>();

    Trial(String name, SplittableRandom random, FakeWallClock clock) {
      this.random = random;
      this.clock = clock;
      directory = nodes.directory().resolve(name);
      ClusterPlan plan =
          ClusterPlan.withDisks(2)
              .withElections()
              .everywhere("BACKLOG_BYTES", Integer.toString(Reverts.HISTORY_BYTES));
      cluster = nodes.processesOn(directory, plan);
      folder = new BackupFolder(directory.resolve("backups"));
      times = new TimeProbes(folder, directory);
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
          backup = startBackup();
          base = folder.awaitBase();
          List<Fault> left = new ArrayList<>();
          for (int round = 1; round <= rounds; round++) {
            if (left.isEmpty()) {
              left.addAll(List.of(Fault.values()));
            }
            backup = round(left.remove(random.nextInt(left.size())), backup);
          }
          awaitWrites();
          // Whatever has happened before, a backup that runs undisturbed accepts times again.
          probedTimes.add(
              Eventually.present("a recent time that is accepted", this::probeRecentTime));
        } finally {
          load.requestStop();
          load.await(LedgerClient.RETRY_LIMIT);
        }
      }
      folder.awaitWrite(ledger.newest());
      awaitTimeOfLastWrite();
      backup.stop();
      check(base);
      cluster.nodes().forEach(NodeHandle::kill);
    }

    private BackupProcess startBackup() {
      Map<String, String> variables = Commands.variables(cluster.nodes());
      variables.putAll(clock.variables());
      return backups.start(folder, variables);
    }

    /** Returns the backup that runs after the round. */
    private BackupProcess round(Fault fault, BackupProcess backup) {
      awaitWrites();
      assertThat(backup.isRunning()).as("the backup runs").isTrue();
      NodeHandle leader = cluster.awaitSettled().leader();
      System.out.println(fault + " at " + ledger.newest());
      inject(fault, leader, backup);
      awaitWrites();
      Instant end = Instant.now();
      probedTimes.add(end);
      switch (fault) {
        case BACKUP_PAUSED -> backup.resume();
        case CLOCK_AHEAD, CLOCK_BEHIND -> moveClock(0);
        default -> {}
      }
      BackupProcess next = backup.isRunning() ? backup : restart(fault);
      // A restarted node may have a shorter history, so the next round waits for the backup.
      folder.awaitWrite(ledger.newest());
      if (!leader.isRunning()) {
        leader.start();
      }
      times.probe(end);
      return next;
    }

    private BackupProcess restart(Fault fault) {
      assertThat(fault)
          .as("the fault after which the backup has exited")
          .isIn(
              Fault.BACKUP_KILLED,
              Fault.BACKUP_THEN_LEADER_KILLED,
              Fault.LEADER_THEN_BACKUP_KILLED);
      return startBackup();
    }

    private void inject(Fault fault, NodeHandle leader, BackupProcess backup) {
      switch (fault) {
        case LEADER_KILLED -> leader.kill();
        case BACKUP_KILLED -> backup.kill();
        case BACKUP_THEN_LEADER_KILLED -> {
          backup.kill();
          awaitWrites();
          leader.kill();
        }
        case LEADER_THEN_BACKUP_KILLED -> {
          leader.kill();
          backup.kill();
        }
        case BACKUP_PAUSED -> {
          backup.pause();
          LockSupport.parkNanos(LONG_FAULT.toNanos());
        }
        case CLOCK_AHEAD -> {
          moveClock(random.nextInt(1, MAX_CLOCK_STEPS + 1));
          LockSupport.parkNanos(LONG_FAULT.toNanos());
        }
        case CLOCK_BEHIND -> moveClock(-1);
      }
    }

    /** Sets the backup's clock this many steps ahead of the right time. */
    private void moveClock(int steps) {
      clock.set(steps * CLOCK_STEP.toSeconds());
      clockMoves.add(Instant.now());
    }

    private boolean isNearClockMove(Span span) {
      Instant sent = Instant.ofEpochMilli(span.sentMillis());
      return clockMoves.stream()
          .anyMatch(move -> Duration.between(move, sent).abs().compareTo(LONG_FAULT) < 0);
    }

    private void awaitTimeOfLastWrite() {
      List<Write> writes = ledger.writes();
      String key = writes.get(writes.size() - 1).changes().get(0).key();
      Eventually.asserted(
          () -> assertThat(folder.history(key)).last().matches(row -> row.has("latest_ms")));
    }

    /** Null if the time is refused. */
    private @Nullable Instant probeRecentTime() {
      Instant time = Instant.now();
      folder.awaitWrite(ledger.newest());
      return times.probe(time) ? time : null;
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
          if (!row.has("latest_ms") && isNearClockMove(span)) {
            continue;
          }
          assertThat(byRightClock(row.required("latest_ms").asLong(), span))
              .as("%s of a write in %s", row, span)
              .isGreaterThanOrEqualTo(span.sentMillis());
          if (row.has("earliest_ms")) {
            assertThat(byRightClock(row.required("earliest_ms").asLong(), span))
                .as("%s of a write in %s", row, span)
                .isLessThanOrEqualTo(span.confirmedMillis());
          }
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

    /** A later fault must not change the result for an earlier time to a wrong one. */
    private void checkTimes(List<Write> covered) {
      probedTimes.forEach(times::probe);
      for (int number = 0; number < TIMES; number++) {
        times.probe(Instant.ofEpochMilli(pick(covered).span().sentMillis() - 1));
      }
      times.check(ledger);
    }

    private void checkRestores(List<Write> covered) {
      var restores = new Restores(nodes, folder, ledger, random.split());
      for (Interruption interruption : Interruption.values()) {
        Path target = directory.resolve(interruption.name().toLowerCase(Locale.ROOT));
        restores.check(interruption, revision(covered, random.nextInt(2)), target);
      }
    }

    /** The backup has stopped, so only the reverts themselves can save what they replace. */
    private void checkReverts(List<Write> covered) {
      var reverts = new Reverts(cluster, folder, ledger, directory);
      for (int number = 0; number < REVERTS; number++) {
        Revision revision = revision(covered, number);
        if (number % 3 == 2) {
          reverts.revertExpiring(pick(List.of(VALUES, VALUES + "1")), revision);
        } else {
          reverts.revert(pick(List.of("", "", VALUES, COUNTERS)), revision);
        }
      }
      probedTimes.forEach(time -> reverts.revertExpiring(VALUES, time));
      reverts.undoAll();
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

  /** Removes the steps by which the test had moved the clock that took this time of a write. */
  private static long byRightClock(long millis, Span span) {
    long step = CLOCK_STEP.toMillis();
    return millis - step * Math.round((double) (millis - span.sentMillis()) / step);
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
