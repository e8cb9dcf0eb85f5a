package io.quorate.loadgen.grader.external;

import io.quorate.charts.Audit;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.Response;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.StalenessLoad;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.WriteLog;
import io.quorate.loadgen.grader.verdict.AgreementCheck;
import io.quorate.loadgen.grader.verdict.Evidence;
import io.quorate.loadgen.grader.verdict.Guess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A store other than Quorate, as the target of a sweep. Each quorum is examined before its first
 * block, which also warms the store up.
 */
public final class ExternalTarget implements SweepTarget, AutoCloseable {
  /** Every block adds keys to the store's dump, and ends with a wait for the longest delay. */
  private static final int MAX_BLOCKS = 5;

  private final TargetFile file;
  private final HttpClient http;
  private final SweepPlan plan;
  private final SweepOutput output;
  private final WriteLog log;
  private final TemplateProtocol protocol;
  private final RunningStore store;
  private final Evidence evidence;
  private final Auditor auditor;
  private final Set<Integer> examined = new HashSet<>();

  /** Of the questions that are examined at the quorums, those that need no more evidence. */
  private final Set<Audit.Question> finished = EnumSet.noneOf(Audit.Question.class);

  /** What the experiments could not check. */
  private final List<String> leftOut = new ArrayList<>();

  private @Nullable String failure;

  /** A store that restarts for each quorum is not interleaved: a pass is one block. */
  public static SweepPlan plan(TargetFile file, SweepSettings settings, Set<Integer> quorums)
      throws CommandException {
    if (file.quorum instanceof TargetFile.Fixed && quorums.size() > 1) {
      throw CommandException.badUsage(
          file.leaderLine.file()
              + ": nothing sets the quorum; add quorum.request, quorum.command or quorum.server, or name the store's own quorum, such as -w 3");
    }
    return new SweepPlan(
        settings,
        file.topology(),
        quorums,
        false,
        file.restarts() ? 1 : MAX_BLOCKS,
        quorums.size() * quorumSeconds(file, quorums.size()) + outageSeconds(file));
  }

  private static double quorumSeconds(TargetFile file, int quorums) {
    return file.restartSeconds() + Auditor.seconds(file, quorums);
  }

  /** A change of the quorum, the long outage, and about two seconds for each short one. */
  private static double outageSeconds(TargetFile file) {
    int stops = file.followerCommands.size() * (file.restarts() ? 2 : 1);
    return stops == 0
        ? 0
        : file.restartSeconds()
            + file.outage.toSeconds()
            + Math.max(file.settle.toSeconds(), 2L * stops);
  }

  /**
   * Sets the largest quorum, and runs the trial.
   *
   * @param commandLog receives the output of the file's commands
   * @throws TargetException if the trial fails
   */
  public ExternalTarget(
      TargetFile file, HttpClient http, SweepPlan plan, Path commandLog, SweepOutput output)
      throws TargetException {
    this.file = file;
    this.http = http;
    this.plan = plan;
    this.output = output;
    StopSignal stop = output.context().stop();
    StoreClient client = new StoreClient(http, file, plan.settings().timeout(), stop);
    StoreCommands commands =
        new StoreCommands(commandLog, file.startup, file.owner, stop, output::print);
    QuorumSwitch quorumSwitch = new QuorumSwitch(file, client, commands);
    try {
      store =
          new RunningStore(file, client, commands, quorumSwitch, Collections.max(plan.quorums()));
    } catch (TargetException failed) {
      quorumSwitch.close();
      String message = failed.getMessage() + commands.outputTail();
      // The corrected file can then be run with the same --out.
      if (file.owner == null) {
        commandLog.toFile().delete();
      }
      throw new TargetException(stop.isRequested() ? StopSignal.STOPPED : message);
    }
    evidence = new Evidence(file.topology(), plan.quorums(), file.restarts());
    auditor = new Auditor(store, evidence);
    log = new WriteLog(plan.settings().workload());
    protocol = new TemplateProtocol(file, client, log, auditor);
  }

  @Override
  public Description describe() {
    return new Description(file.leader, file.topology(), null, file.name, false);
  }

  @Override
  public Traffic connect(int workers, Mix mix) {
    return new Traffic(
        http,
        new Traffic.Config(file.leader, List.of(), workers, mix, null, plan.settings().timeout()),
        log,
        protocol);
  }

  @Override
  public StalenessLoad stalenessLoad(int writeQuorum, PassRecording into) {
    throw new IllegalStateException("--target excludes --staleness");
  }

  @Override
  public @Nullable String prepare(Pass pass) {
    boolean isNew = failure == null && examined.add(pass.quorum());
    if (isNew) {
      announce("checking w=" + pass.quorum(), quorumSeconds(file, plan.quorums().size()));
    }
    attempt(() -> store.switchTo(pass.quorum()));
    if (isNew) {
      attemptOnRunningStore(auditor::examine);
      if (failure == null && pass.quorum() == Collections.max(plan.quorums())) {
        finished.add(Audit.Question.CONCURRENCY);
      }
    }
    protocol.beginBlock();
    return failure;
  }

  private void announce(String step, double seconds) {
    output.details().print(step);
    output.step(step, seconds);
  }

  @Override
  public void endBlock(Pass pass) {
    if (pass.load() != Sweep.Load.LIGHT) {
      evidence.concurrency().addLoad(pass.quorum(), protocol.latenciesMs());
    }
    attemptOnRunningStore(
        () -> {
          store.quorumSwitch.checkRunning();
          auditor.compare(AgreementCheck.Writes.LOAD, protocol.block());
        });
  }

  /** These experiments may damage the store, so they come after all measurements. */
  @Override
  public void finish(boolean complete) {
    attempt(auditor::checkAlive);
    if (!complete) {
      return;
    }
    finished.addAll(EnumSet.range(Audit.Question.LATENCY, Audit.Question.STABILITY));
    runHistory();
    attempt(this::writeToFollowers);
    attempt(this::checkSetting);
  }

  private void runHistory() {
    var deletes = new DeleteExperiment(store, evidence, seed());
    if (file.delete != null) {
      attemptOnRunningStore(deletes::run);
    }
    if (!file.followerCommands.isEmpty()) {
      attempt(() -> stopFollowers(deletes.confirmation()));
    }
    if (file.delete != null && (failure == null || evidence.deletes().hasFailed())) {
      evidence.decideDeletes();
    }
  }

  private long seed() {
    return plan.settings().workload().seed();
  }

  private void stopFollowers(@Nullable Response usualDelete) throws TargetException {
    announce("stopping each follower in turn", outageSeconds(file));
    var history = new OutageHistory(store, evidence, usualDelete, seed());
    try {
      history.run();
    } finally {
      leftOut.addAll(history.notChecked());
      if (evidence.outage().confirmedAny()) {
        evidence.ruleOutLargestConstant();
      }
    }
  }

  private void writeToFollowers() throws TargetException {
    var experiment = new FollowerWriteExperiment(store, evidence);
    evidence.add(Audit.Question.FOLLOWER_WRITES, experiment.run());
    leftOut.addAll(experiment.notChecked());
  }

  private void checkSetting() throws TargetException {
    if (file.quorum instanceof TargetFile.ByCommand by && evidence.mayHaveLargestConstant()) {
      announce("checking that the quorum setting reaches the store", file.settle.toMillis() / 1e3);
      if (SettingExperiment.isEchoed(evidence.probes())
          || SettingExperiment.refusesImpossibleQuorum(store, by)) {
        evidence.ruleOutLargestConstant();
      }
    }
  }

  private interface Step {
    void run() throws TargetException;
  }

  /** As {@link #attempt}, and if the step fails, a crash is looked for as the cause. */
  private void attemptOnRunningStore(Step step) {
    attempt(
        () -> {
          try {
            step.run();
          } catch (TargetException failed) {
            if (!evidence.stability().hasCrashed()) {
              auditor.checkAlive();
            }
            throw failed;
          }
        });
  }

  /** Runs a step unless an earlier one has failed. */
  private void attempt(Step step) {
    try {
      if (failure == null) {
        step.run();
      }
    } catch (TargetException failed) {
      failure =
          output.context().stop().isRequested()
              ? StopSignal.STOPPED
              : failed.getMessage() + store.commands.outputTail();
    }
  }

  @Override
  public @Nullable String failure() {
    return failure;
  }

  @Override
  public List<? extends MismatchCounter.Replica> replicas() {
    return store.nodes();
  }

  @Override
  public List<String> writtenKeys() {
    return protocol.block().keys();
  }

  /** The store's quorum before the sweep is unknown. */
  @Override
  public boolean restore() {
    if (file.quorum instanceof TargetFile.ByRequest
        || (file.quorum instanceof TargetFile.ByCommand by && !by.foreground())) {
      output.print("the store keeps the sweep's keys, and w=" + store.quorum());
    }
    return true;
  }

  @Override
  public Sweep.@Nullable Proof prove() {
    return evidence.agreement().proof();
  }

  @Override
  public long unconfirmedWrites() {
    return log.unconfirmedWrites();
  }

  @Override
  public Findings findings(boolean complete) {
    // Without a load, only a failure can leave an experiment out. With one, each block is evidence.
    boolean verdictsOnly = plan.settings().verdictsOnly();
    String gap = null;
    if (verdictsOnly ? failure != null : !complete) {
      gap = "the sweep did not run to its end";
    } else if (log.unconfirmedWrites() > protocol.writes() / 10) {
      gap = "more than a tenth of the writes failed";
    }
    List<Guess> guesses = new ArrayList<>(file.unverified);
    guesses.removeIf(
        guess -> guess == Guess.QUORUM && SettingExperiment.isEchoed(evidence.probes()));
    var coverage = new Coverage(file);
    var verdicts =
        verdictsOnly && StopSignal.STOPPED.equals(failure)
            ? evidence.verdictsAfterStop(finished, coverage.plannedQuestions(), guesses)
            : evidence.verdicts(gap, guesses);
    List<String> setup = new ArrayList<>(file.setup());
    setup.add("--seed " + seed() + " repeats the plan of the writes, deletes and stops.");
    Audit audit =
        Audit.of(
            file.name,
            verdicts,
            coverage.notes(store, log.unconfirmedWrites(), protocol.firstFailure()),
            coverage.notChecked(verdicts.keySet(), leftOut, verdictsOnly),
            evidence.loneWrites(),
            setup);
    return new Findings(List.of(), List.of(), null, audit);
  }

  @Override
  public void close() {
    store.quorumSwitch.close();
  }
}
