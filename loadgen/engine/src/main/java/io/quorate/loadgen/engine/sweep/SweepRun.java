package io.quorate.loadgen.engine.sweep;

import io.quorate.charts.Audit;
import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.loadgen.engine.client.CommandContext;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.StalenessLoad;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.progress.RunLine;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.report.SweepDirectory;
import io.quorate.loadgen.engine.sweep.report.SweepReport;
import io.quorate.loadgen.engine.sweep.statistics.Figures;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One sweep of a cluster, from the warm-up to the proof and the report. */
public final class SweepRun {

  private final SweepTarget target;
  private final SweepPlan plan;
  private final SweepSettings settings;
  private final CommandContext context;

  private final LoadRunner runner;

  private final SweepReport report;
  private final List<String> passesCutShort = new ArrayList<>();
  private final List<Staleness> staleness = new ArrayList<>();

  /**
   * @param command the command line
   */
  public SweepRun(
      SweepTarget target,
      SweepPlan plan,
      SweepDirectory directory,
      List<String> command,
      SweepOutput output) {

    this.target = target;
    this.plan = plan;
    this.settings = plan.settings();
    this.context = output.context();
    runner = new LoadRunner(target, settings, output);
    report = new SweepReport(output, directory, command, plan, target, runner.mismatches());
  }

  /**
   * Measures, and leaves the cluster's settings as they were, however that ends.
   *
   * @return the exit status: by the verdicts if there are any; otherwise 0 if every pass was
   *     completed, every write was confirmed and all replicas agree
   */
  public int run() throws CommandException {
    report.printHeader();
    String cutShort;
    boolean restored;
    try {
      cutShort = settings.verdictsOnly() ? examine() : measure();
      target.finish(cutShort == null);
    } finally {
      restored = target.restore();
    }
    runner.output().step("proof and report", SweepPlan.REPORT_SECONDS);
    if (cutShort == null) {
      cutShort = target.failure();
    }
    Sweep.Proof proof = cutShort == null ? target.prove() : null;
    String incomplete = incomplete(cutShort);
    Audit audit = report.end(incomplete, proof, staleness, runner.failures()).audit();
    if (audit != null) {
      return exitStatus(audit.outcome());
    }
    boolean succeeded =
        proof != null
            && proof.converged()
            && target.unconfirmedWrites() == 0
            && incomplete == null
            && restored;
    return succeeded ? ExitStatus.OK : ExitStatus.FAILED;
  }

  public static int exitStatus(Audit.Outcome outcome) {
    return switch (outcome) {
      case PASS -> ExitStatus.OK;
      case FAIL -> ExitStatus.FAILED;
      case INCONCLUSIVE -> ExitStatus.UNKNOWN_OUTCOME;
    };
  }

  /** Prepares each quorum, which runs the target's experiments, but sends no load. */
  private @Nullable String examine() {
    // The store has the largest quorum already, and the outages begin with the second largest.
    List<Integer> quorums = new ArrayList<>(plan.quorums().stream().sorted().toList());
    Collections.rotate(quorums, 1);
    for (int quorum : quorums) {
      String cutShort = prepareLightPass(quorum);
      if (cutShort != null) {
        return cutShort;
      }
    }
    return null;
  }

  private @Nullable String prepareLightPass(int quorum) {
    return target.prepare(new Pass(Sweep.Load.LIGHT, Sweep.Delay.INJECTED, quorum, 1, 1));
  }

  /** Returns why the sweep stopped early, or null if it did not. */
  private @Nullable String measure() throws CommandException {
    WarmUp warmUp = new WarmUp(plan, runner, target);
    String cutShort = warmUp.preload();
    if (cutShort != null) {
      return cutShort;
    }
    cutShort = warmUp.open();
    if (cutShort != null) {
      return cutShort;
    }
    cutShort = measureRounds(warmUp);
    if (cutShort != null) {
      return cutShort;
    }
    return settings.staleness() ? measureStaleness() : null;
  }

  private @Nullable String measureRounds(WarmUp warmUp) throws CommandException {
    Random order = new Random(settings.workload().seed());
    for (int round = 1; round <= settings.rounds(); round++) {
      for (Sweep.Load load : settings.loads()) {
        String cutShort = measure(plan.passes(load, round), warmUp, order);
        if (cutShort != null) {
          return cutShort;
        }
      }
    }
    return null;
  }

  private @Nullable String measure(List<Pass> passes, WarmUp warmUp, Random order)
      throws CommandException {
    try (Traffic traffic =
        target.connect(settings.connections(passes.get(0).load()), settings.mix())) {
      String cutShort = warmUp.before(passes, traffic);
      if (cutShort != null) {
        return cutShort;
      }
      InterleavedLoad load = new InterleavedLoad(plan, passes, runner, target, report);
      cutShort = load.measure(traffic, order);
      passesCutShort.addAll(load.passesCutShort());
      return cutShort;
    }
  }

  private @Nullable String measureStaleness() {
    for (int quorum : plan.quorums()) {
      String cutShort = prepareLightPass(quorum);
      if (cutShort != null) {
        return cutShort;
      }
      cutShort = measureStaleness(quorum);
      if (cutShort != null) {
        return cutShort;
      }
    }
    return null;
  }

  private @Nullable String measureStaleness(int quorum) {
    String label = "staleness w=" + quorum;
    runner.output().step(label, plan.stalenessSeconds(quorum));
    PassRecording recording = new PassRecording();
    try (StalenessLoad load = target.stalenessLoad(quorum, recording)) {
      String cutShort =
          runner.await(
              load.start(),
              recording,
              label,
              seconds -> RunLine.ofUnmeasured(label, recording, seconds));
      runner.recordFailures(label, recording);
      Histogram waits = recording.reads().histogram();
      Sweep.Latency latency = Figures.latency(waits, List.of(), List.of());
      if (latency != null) {
        staleness.add(
            new Staleness(
                quorum, waits.getTotalCount(), load.stale(), latency, Figures.spectrum(waits)));
      }
      return cutShort;
    }
  }

  private @Nullable String incomplete(@Nullable String cutShort) {
    if (cutShort == null && context.stop().isRequested()) {
      return StopSignal.STOPPED + " during the proof";
    }
    return cutShort == null && !passesCutShort.isEmpty()
        ? String.join("; ", passesCutShort)
        : cutShort;
  }
}
