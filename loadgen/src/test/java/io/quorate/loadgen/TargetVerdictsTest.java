package io.quorate.loadgen;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.charts.Audit;
import io.quorate.charts.Audit.Question;
import io.quorate.charts.Sweep;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.LabStore.Switch;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.grader.external.ExternalTarget;
import io.quorate.loadgen.grader.external.TargetFile;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Sweeps a store with each mistake. The sweeps mostly wait, so they run at the same time.
 *
 * <p>Beside other tests, "not enough evidence" is a right verdict on timing. With {@code
 * -Dquorate.targetRuns}, which is for an idle machine, it is not.
 */
@Tag("slow")
final class TargetVerdictsTest {
  private static final boolean IDLE_MACHINE = Integer.getInteger("quorate.targetRuns") != null;

  /** The findings of a correct store. A busy machine makes a queue of its own. */
  private static final Map<Question, String> CORRECT =
      Map.of(
          Question.LATENCY, "follows_quorum",
          Question.QUORUM, "quorum_reached",
          Question.AGREEMENT, "converged",
          Question.RETENTION, "writes_kept",
          Question.CONCURRENCY, "concurrent|queued",
          Question.STABILITY, "stayed_up",
          Question.FOLLOWER_WRITES, "refuses_writes",
          Question.OUTAGE, "quorum_enforced",
          Question.CATCH_UP, "stays_behind",
          Question.DELETES, "deletes_applied");

  /** The questions whose verdicts rely on timing. */
  private static final Set<Question> TIMED =
      Set.of(Question.LATENCY, Question.QUORUM, Question.CONCURRENCY);

  /** The findings that differ from those of a correct store, as regular expressions. */
  private static Map<Question, String> expected(Switch behavior) {
    return switch (behavior) {
      case CORRECT, CALLS_HANG, ERRORS_IN_BODY, THROWS_AFTER_WRITE -> Map.of();
      case SMALL_POOL -> Map.of(Question.CONCURRENCY, "queued");
      case FORWARDS_AND_CATCHES_UP ->
          Map.of(Question.FOLLOWER_WRITES, "forwards_writes", Question.CATCH_UP, "caught_up");
      case WAITS_FOR_ALL -> Map.of(Question.LATENCY, "waits_for_all");
      case WAITS_FOR_NONE ->
          Map.of(
              Question.LATENCY, "waits_for_none",
              Question.QUORUM, "too_few_followers",
              Question.CONCURRENCY, "concurrent|queued|delay_too_short",
              Question.OUTAGE, "confirms_without_quorum");
      case SEQUENTIAL -> Map.of(Question.LATENCY, "sequential");
      case COUNTS_LEADER ->
          Map.of(
              Question.LATENCY, "counts_leader",
              Question.QUORUM, "too_few_followers",
              Question.OUTAGE, "confirms_without_quorum");
      case SYNCHRONOUS_FOLLOWER -> Map.of(Question.LATENCY, "fixed_follower");
      case NO_VERSIONS ->
          Map.of(
              Question.AGREEMENT,
              "older_overwrites_newer",
              Question.DELETES,
              "older_overwrites_newer");
      case CANCELS_AFTER_QUORUM ->
          Map.of(
              Question.AGREEMENT,
              "writes_missing",
              Question.DELETES,
              "writes_missing|not_settled|deletes_applied");
      case CONSTANT_QUORUM ->
          Map.of(
              Question.LATENCY, "quorum_not_set",
              Question.QUORUM, "quorum_not_set",
              Question.OUTAGE, "quorum_not_set",
              Question.CATCH_UP, "too_few_writes");
      case WRONG_DELAY -> Map.of(Question.LATENCY, "delay_mismatch");
      case LOSES_OVERWRITES ->
          Map.of(Question.RETENTION, "overwrites_lost", Question.DELETES, "deletes_ignored");
      case ONE_AT_A_TIME -> Map.of(Question.CONCURRENCY, "one_at_a_time");
      case FOLLOWERS_ACCEPT_WRITES -> Map.of(Question.FOLLOWER_WRITES, "accepts_writes");
      case NEEDS_ALL_FOLLOWERS ->
          Map.of(Question.OUTAGE, "needs_all_followers", Question.CATCH_UP, "too_few_writes");
      case COUNTS_FINISHED -> Map.of(Question.OUTAGE, "counts_finished");
      case LEAKS_CONNECTIONS -> Map.of(Question.OUTAGE, "fails_later");
      case CONFIRMS_WITHOUT_QUORUM, LOWERS_QUORUM ->
          Map.of(Question.OUTAGE, "confirms_without_quorum");
      case CRASHES_UNDER_LOAD -> Map.of(Question.STABILITY, "crashed");
      case FAILS_UNDER_LOAD -> Map.of(Question.STABILITY, "writes_fail");
      default -> throw new IllegalArgumentException(behavior + " is left to TargetHistoryTest");
    };
  }

  static IntStream runs() {
    return IntStream.rangeClosed(1, Integer.getInteger("quorate.targetRuns", 1));
  }

  @ParameterizedTest
  @MethodSource("runs")
  void eachMistakeIsNamedAndNoCorrectStoreIsAccused(int run, @TempDir Path directory)
      throws Exception {
    ExecutorService threads = Executors.newCachedThreadPool();
    Map<Switch, Future<Audit>> sweeps = new EnumMap<>(Switch.class);
    // TargetCommandTest and TargetHistoryTest check the stores that are left out.
    Set<Switch> behaviors = EnumSet.range(Switch.CORRECT, Switch.SYNCHRONOUS_FOLLOWER);
    behaviors.removeAll(Set.of(Switch.THROWS_AFTER_WRITE, Switch.CALLS_HANG, Switch.LOWERS_QUORUM));
    for (Switch behavior : behaviors) {
      sweeps.put(
          behavior,
          threads.submit(
              () -> {
                try (LabStore store = new LabStore(behavior, 150)) {
                  return behavior == Switch.CORRECT
                      ? sweep(store, directory)
                      : audit(
                          Files.writeString(
                              directory.resolve(behavior.name()), store.targetFile(directory)));
                }
              }));
    }
    threads.shutdown();
    assertThat(threads.awaitTermination(5, TimeUnit.MINUTES)).isTrue();
    SoftAssertions softly = new SoftAssertions();
    for (var each : sweeps.entrySet()) {
      Audit audit = each.getValue().get();
      // The setup names the seed.
      check(softly, "run " + run + " " + audit.setup(), each.getKey(), audit);
    }
    softly.assertAll();
  }

  private static void check(SoftAssertions softly, String run, Switch behavior, Audit audit) {
    Map<Question, String> special = expected(behavior);
    boolean cutShort = special.containsKey(Question.STABILITY);
    for (Question question : Question.values()) {
      Audit.Verdict verdict = audit.byQuestion().get(question);
      String expected = special.getOrDefault(question, CORRECT.get(question));
      boolean mayBeOpen =
          cutShort ? question != Question.STABILITY : !IDLE_MACHINE && TIMED.contains(question);
      if (verdict == null) {
        softly.assertThat(cutShort).as("%s, %s has no %s", run, behavior, question).isTrue();
      } else if (!mayBeOpen || verdict.outcome() != Audit.Outcome.INCONCLUSIVE) {
        softly
            .assertThat(verdict.finding())
            .as("%s, %s: %s", run, behavior, verdict)
            .matches(expected);
        if (verdict.outcome() == Audit.Outcome.FAIL) {
          softly
              .assertThat(verdict.remedy())
              .as(verdict.finding())
              .matches("Usually [^.]+\\. [^.]+(\\.success[^.]+)?\\.");
        }
      }
    }
  }

  private static Audit sweep(LabStore store, Path directory) throws Exception {
    TargetSweep sweep = TargetSweep.run(directory, store.targetFile(directory));
    Audit audit = sweep.audit();
    assertThat(sweep.status())
        .as(sweep.printed())
        .isEqualTo(
            audit.outcome() == Audit.Outcome.PASS ? ExitStatus.OK : ExitStatus.UNKNOWN_OUTCOME);
    assertThat(sweep.sweep().mismatches()).hasSize(LabStore.FOLLOWERS);
    return audit;
  }

  /** A sweep without its report, since drawing one would slow down the other stores. */
  private static Audit audit(Path path) throws Exception {
    TargetFile file = new TargetFile(path);
    SweepPlan plan =
        ExternalTarget.plan(
            file,
            CommandLine.populateCommand(new SweepFlags(), "--lab").settings(file),
            Set.of(1, 2, 3, 4, 5));
    var silent = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    try (HttpClient client = new HttpClient();
        SweepOutput output =
            SweepOutput.of(new CommandContext(silent, false, new StopSignal(), List.of()), true);
        ExternalTarget target =
            new ExternalTarget(file, client, plan, path.resolveSibling("log"), output);
        Traffic traffic = target.connect(10, Mix.WRITES)) {
      for (Pass pass : Pass.of(Sweep.Load.LOADED, plan.quorums(), 1, false, false)) {
        if (target.prepare(pass) == null) {
          traffic.closedLoop(Quota.ofWrites(20), new PassRecording()).join();
          target.endBlock(pass);
        }
      }
      target.finish(target.failure() == null);
      return Objects.requireNonNull(target.findings(target.failure() == null).audit());
    }
  }
}
