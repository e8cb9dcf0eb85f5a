package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.Timeline;
import io.quorate.loadgen.LabStore.Switch;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.grader.external.ExternalTarget;
import io.quorate.loadgen.grader.external.TargetFile;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Runs only the seeded history on each store. {@code -Dquorate.targetRuns} adds seeds. */
@Tag("slow")
final class TargetHistoryTest {
  private static final int SEEDS = Integer.getInteger("quorate.targetRuns", 1);

  /** The failures that count, for each store. */
  private static final Map<Switch, List<String>> FAILURES =
      new EnumMap<>(
          Map.ofEntries(
              Map.entry(Switch.CORRECT, List.of()),
              Map.entry(Switch.FOLLOWERS_NEVER_REJOIN, List.of()),
              Map.entry(Switch.TRUSTS_ONE_FOLLOWER, List.of("confirms_without_quorum")),
              Map.entry(Switch.NEEDS_ONE_FOLLOWER, List.of("needs_all_followers")),
              Map.entry(Switch.LEAKS_CONNECTIONS, List.of("fails_later")),
              Map.entry(Switch.ROLLS_BACK, List.of("refusal_erases_value")),
              Map.entry(Switch.DELETES_THROW, List.of("deletes_fail")),
              Map.entry(Switch.IGNORES_DELETES, List.of("deletes_ignored")),
              Map.entry(Switch.DELETES_ONLY_ON_LEADER, List.of("deletes_not_replicated")),
              Map.entry(Switch.DELETES_WITHOUT_QUORUM, List.of("deletes_skip_quorum")),
              Map.entry(Switch.NO_TOMBSTONES, List.of("deletes_out_of_order")),
              Map.entry(Switch.DELETES_ARE_FINAL, List.of("write_after_delete_lost")),
              Map.entry(Switch.EVERY_SECOND_DELETE_FAILS, List.of("deletes_fail")),
              Map.entry(Switch.REFUSES_DELETED_KEYS, List.of("write_after_delete_fails")),
              Map.entry(Switch.APPLIES_DELETES_LATE, List.of("deletes_skip_quorum")),
              Map.entry(Switch.DELETES_NEED_ONE_FOLLOWER, List.of("deletes_fail")),
              Map.entry(Switch.OVERWRITES_NEED_ONE_FOLLOWER, List.of("counts_finished")),
              Map.entry(
                  Switch.REUSES_VERSIONS,
                  List.of("write_after_refusal_lost", "deletes_not_replicated")),
              Map.entry(Switch.REFUSES_REUSED_VERSIONS, List.of("write_after_refusal_lost")),
              Map.entry(Switch.REUSES_VERSIONS_OF_DELETES, List.of("write_after_refusal_lost")),
              Map.entry(Switch.REUSES_VERSIONS_FOR_DELETES, List.of("deletes_not_replicated")),
              Map.entry(Switch.RESTARTED_IGNORES_WRITES, List.of("lost_after_restart")),
              Map.entry(Switch.RESTARTED_IGNORES_DELETES, List.of("deletes_not_replicated")),
              Map.entry(Switch.FOLLOWERS_ACCEPT_DELETES, List.of("accepts_writes")),
              Map.entry(Switch.FOLLOWERS_ACCEPT_OVERWRITES, List.of("accepts_writes")),
              Map.entry(Switch.EMPTIED_BY_REFUSAL, List.of("writes_lost")),
              Map.entry(Switch.EMPTIED_BY_QUORUM, List.of())));

  private final Path directory;

  TargetHistoryTest(@TempDir Path directory) {
    this.directory = directory;
  }

  @Test
  void noSeedFailsACorrectStoreAndNineteenOfTwentyFindEachFault() throws Exception {
    Map<Switch, List<String>> misses = new EnumMap<>(Switch.class);
    ExecutorService threads = Executors.newCachedThreadPool();
    try {
      for (int seed = 1; seed <= SEEDS; seed++) {
        int same = seed;
        Map<Switch, Future<Audit>> audits = new EnumMap<>(Switch.class);
        for (Switch behavior : FAILURES.keySet()) {
          audits.put(behavior, threads.submit(() -> audit(behavior, same, text -> text)));
        }
        for (var each : audits.entrySet()) {
          Audit audit = each.getValue().get();
          List<String> missed = misses.computeIfAbsent(each.getKey(), first -> new ArrayList<>());
          if (!failures(audit).equals(FAILURES.get(each.getKey()))) {
            missed.add("seed " + seed + ": " + audit.lines(false));
          }
        }
      }
    } finally {
      threads.shutdownNow();
    }
    SoftAssertions softly = new SoftAssertions();
    FAILURES.forEach(
        (behavior, expected) ->
            softly
                .assertThat(misses.get(behavior))
                .as(behavior.name())
                .hasSizeLessThanOrEqualTo(expected.isEmpty() ? 0 : SEEDS / 20));
    softly.assertAll();
  }

  @Test
  void timelineShowsTheConfirmedWriteTheRefusalAndTheLoss() throws Exception {
    Audit.Verdict retention =
        Objects.requireNonNull(audit(Switch.ROLLS_BACK, 1, text -> text).retention());
    Timeline timeline = Objects.requireNonNull(retention.timeline());
    assertThat(timeline.writes()).map(Timeline.Write::unconfirmed).containsExactly(false, true);
    assertThat(timeline.nodes())
        .filteredOn(Timeline.Node::wrong)
        .map(Timeline.Node::name)
        .containsExactly("leader");
  }

  @Test
  void reportNamesWhatTheFileLeavesOut() throws Exception {
    Audit audit =
        audit(
            Switch.CORRECT, 1, text -> text.replaceAll("delete =.*|follower.*stopped[1-4].*", ""));
    assertThat(audit.deletes()).isNull();
    assertThat(String.join("\n", audit.notChecked()))
        .contains(
            "Deletes: the target file has no route",
            "w=5 while one of follower1, follower2, follower3, follower4 is down: no follower.stop");
  }

  @Test
  void noSecondFollowerIsStoppedWhileTheFirstTakesNoWrites() throws Exception {
    Audit audit = audit(Switch.FOLLOWERS_NEVER_REJOIN, 1, text -> text);
    assertThat(Objects.requireNonNull(audit.outage()).finding()).isEqualTo("quorum_enforced");
    assertThat(audit.notChecked()).anyMatch(line -> line.contains("took no new write"));
  }

  private static List<String> failures(Audit audit) {
    return audit.byQuestion().entrySet().stream()
        .filter(each -> audit.counts(each.getKey()))
        .map(Map.Entry::getValue)
        .filter(verdict -> verdict.outcome() == Audit.Outcome.FAIL)
        .flatMap(verdict -> verdict.findings().stream())
        .toList();
  }

  private Audit audit(Switch behavior, int seed, UnaryOperator<String> edit) throws Exception {
    var silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    Path path = Files.createTempFile(directory, behavior.name(), ".target");
    try (LabStore store = new LabStore(behavior, 100);
        HttpClient client = new HttpClient();
        SweepOutput output =
            SweepOutput.of(new CommandContext(silent, false, new StopSignal(), List.of()), true)) {
      var file = new TargetFile(Files.writeString(path, edit.apply(store.targetFile(directory))));
      var flags =
          CommandLine.populateCommand(
              new SweepFlags(), "--lab", "--verdicts-only", "--seed=" + seed);
      SweepPlan plan = ExternalTarget.plan(file, flags.settings(file), Set.of(4));
      try (var target = new ExternalTarget(file, client, plan, directory.resolve("log"), output)) {
        target.finish(true);
        return Objects.requireNonNull(target.findings(true).audit());
      }
    }
  }
}
