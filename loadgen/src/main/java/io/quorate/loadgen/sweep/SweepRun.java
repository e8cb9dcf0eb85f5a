package io.quorate.loadgen.sweep;

import io.quorate.charts.Staleness;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.client.LoweredMinimum;
import io.quorate.loadgen.client.StopSignal;
import io.quorate.loadgen.load.FreeKeys;
import io.quorate.loadgen.load.Pass;
import io.quorate.loadgen.load.PassRecording;
import io.quorate.loadgen.load.StalenessLoad;
import io.quorate.loadgen.load.Traffic;
import io.quorate.loadgen.load.Workload;
import io.quorate.loadgen.load.WriteLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** One sweep of a cluster, from the warm-up to the proof and the report. */
public final class SweepRun {

  private final HttpClient client;
  private final SweepTarget target;
  private final SweepPlan plan;
  private final SweepSettings settings;
  private final CommandContext context;
  private final WriteLog log;
  private final LoadRunner runner;
  private final LeaderObserver observer;
  private final SweepReport report;
  private final List<String> passesCutShort = new ArrayList<>();
  private final List<Staleness> staleness = new ArrayList<>();

  /**
   * @param workload the user's, on keys that are free
   * @param command the command line
   */
  public SweepRun(
      HttpClient client,
      SweepTarget target,
      SweepPlan plan,
      Workload workload,
      SweepDirectory directory,
      List<String> command,
      SweepOutput output) {
    this.client = client;
    this.target = target;
    this.plan = plan;
    this.settings = plan.settings();
    this.context = output.context();
    log = new WriteLog(workload);
    runner = new LoadRunner(client, target, settings, log, output);
    observer = new LeaderObserver(client, target, plan.topology(), log, context.stop());
    report = new SweepReport(output, directory, command, plan, target, observer);
  }

  /**
   * Measures, and leaves the cluster's settings as they were, however that ends.
   *
   * @return whether every pass was completed, every write was confirmed and all replicas agree
   */
  public boolean run() throws CommandException {
    report.printHeader();
    String cutShort;
    boolean restored;
    try {
      cutShort = measure();
    } finally {
      restored = runner.restoreDelay();
      if (target.ownCluster() == null) {
        LoweredMinimum.raise(client, target.leader(), context);
        Optional.ofNullable(FreeKeys.remaining(log)).ifPresent(runner.output()::printWrapped);
      }
    }
    runner.output().step("proof and report", SweepPlan.REPORT_SECONDS);
    Sweep.Proof proof =
        cutShort == null
            ? new ReplicaVerifier(client, log)
                .check(
                    target.leader().url(), target.followers(), target.unreachable(), context.stop())
            : null;
    String incomplete = incomplete(cutShort);
    report.end(incomplete, proof, staleness, runner.failures());
    return proof != null
        && proof.converged()
        && log.unconfirmedWrites() == 0
        && incomplete == null
        && restored;
  }

  /** Returns why the sweep stopped early, or null if it did not. */
  private @Nullable String measure() throws CommandException {
    WarmUp warmUp = new WarmUp(plan, runner, observer);
    Random order = new Random(settings.workload().seed());
    String cutShort = warmUp.preload();
    cutShort = cutShort == null ? warmUp.open() : cutShort;
    for (int round = 1; round <= settings.rounds(); round++) {
      for (Sweep.Load load : settings.loads()) {
        cutShort = cutShort == null ? measure(plan.passes(load, round), warmUp, order) : cutShort;
      }
    }
    if (settings.staleness()) {
      cutShort = cutShort == null ? runner.setDelay(Sweep.Delay.INJECTED) : cutShort;
      for (int quorum : plan.quorums()) {
        cutShort = cutShort == null ? measureStaleness(quorum) : cutShort;
      }
    }

    return cutShort;
  }

  private @Nullable String measure(List<Pass> passes, WarmUp warmUp, Random order)
      throws CommandException {
    try (Traffic traffic =
        runner.connect(settings.connections(passes.get(0).load()), settings.mix())) {
      String cutShort = warmUp.before(passes, traffic);
      if (cutShort != null) {
        return cutShort;
      }
      InterleavedLoad load = new InterleavedLoad(plan, passes, runner, observer, report);
      cutShort = load.measure(traffic, order);
      passesCutShort.addAll(load.passesCutShort());
      return cutShort;
    }
  }

  private @Nullable String measureStaleness(int quorum) {
    String label = "staleness w=" + quorum;
    runner.output().step(label, plan.stalenessSeconds(quorum));
    PassRecording recording = new PassRecording();
    try (StalenessLoad load = runner.stalenessLoad(quorum, recording)) {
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
