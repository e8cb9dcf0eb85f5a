package io.quorate.loadgen.engine.sweep;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.cluster.DelayRange;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.ResumableSchedule;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.plan.WarmUpPlan;
import io.quorate.loadgen.engine.sweep.progress.RunLine;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import io.quorate.loadgen.engine.workload.Mix;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The loads of a sweep that are not measured. Each method returns why it did not finish, or null if
 * it did.
 */
final class WarmUp {

  /** How long one quorum is warmed up before the next. */
  private static final Duration TURN = Duration.ofMillis(100);

  /**
   * A closed turn also ends after this many writes, as most measured blocks do. Java would
   * otherwise compile the whole path of a request again at the end of the first block.
   */
  private static final long TURN_WRITES = 500;

  private final SweepPlan plan;
  private final SweepSettings settings;
  private final LoadRunner runner;
  private final SweepTarget target;

  WarmUp(SweepPlan plan, LoadRunner runner, SweepTarget target) {
    this.target = target;
    this.plan = plan;
    this.settings = plan.settings();
    this.runner = runner;
  }

  /** Writes each key once, at the largest quorum, if there will be reads. */
  @Nullable String preload() {
    int keys = settings.workload().first();
    if (keys == 0) {
      return null;
    }
    String label = "first writes";
    PassRecording recording = new PassRecording();
    try (Traffic traffic = target.connect(SweepSettings.OPENING_WORKERS, Mix.WRITES)) {
      runner.setQuorum(traffic, Collections.max(plan.quorums()), 1);
      return runner.await(
          traffic.closedLoop(Quota.ofWrites(keys), recording),
          recording,
          label,
          seconds -> RunLine.ofUnmeasured(label, recording, seconds));
    } finally {
      runner.recordFailures(label, recording);
    }
  }

  /**
   * Runs a closed loop on many workers, so that all nodes compile their hot code. But if the user
   * specified a rate on a running cluster, this load does not exceed it. Long delays would allow
   * too few writes, so our own cluster gets short ones meanwhile.
   */
  @Nullable String open() {
    runner.mismatches().warmUp(settings.workload().keyName(0));
    boolean full = settings.opensAtFullSpeed();
    Sweep.Load load = full ? Sweep.Load.LOADED : Sweep.Load.OPEN;
    boolean shortens =
        settings.nodes() == null && plan.topology().maxMs() > DelayRange.DEFAULT.maxMs();
    List<Pass> passes =
        plan.passes(settings.loads().get(0), 1).stream()
            .map(pass -> new Pass(load, pass.delay(), pass.quorum(), pass.zones(), 1))
            .toList();
    try (Traffic traffic =
        target.connect(
            full ? SweepSettings.OPENING_WORKERS : settings.connections(), settings.mix())) {
      WarmUpPlan warmup = settings.warmup();
      runner.output().step("warm-up", warmup.expectedOpeningSeconds());
      SteadyRate rate = warmup.endsWhenSteady() ? new SteadyRate() : null;
      return run(traffic, passes, warmup.opening(), rate, "warm-up", shortens);
    }
  }

  /** Runs the passes of one load in turn, on the connections that will be measured. */
  @Nullable String before(List<Pass> passes, Traffic traffic) {
    String label = EnumNames.of(passes.get(0).load()) + " warm-up";
    Duration length = settings.warmup().eachLoad();
    runner.output().step(label, length.toMillis() / 1e3);
    if (!length.isZero()) {
      // Our own next collection would otherwise copy what earlier loads have left. That takes about
      // 16 ms instead of 3, and counts as the latency of one block.
      System.gc();
    }
    return run(traffic, passes, length, null, label, false);
  }

  /**
   * @param rate ends the run early once it is steady; null to use the whole length
   */
  private @Nullable String run(
      Traffic traffic,
      List<Pass> passes,
      Duration length,
      @Nullable SteadyRate rate,
      String label,
      boolean shortensDelay) {
    // The turns share a schedule, but none inherits a backlog.
    ResumableSchedule schedule = runner.schedule(passes.get(0), length.plus(settings.timeout()));
    PassBlocks turns = new PassBlocks(passes.get(0), 0, schedule);
    PassRecording recording = turns.recording();
    long startNanos = System.nanoTime();
    String cutShort = null;
    for (int turn = 0; cutShort == null; turn++) {
      long elapsedNanos = System.nanoTime() - startNanos;
      if (rate != null && turn % passes.size() == 0) {
        rate.record(elapsedNanos / 1e9, recording.count());
      }
      long leftNanos = length.toNanos() - elapsedNanos;
      if (leftNanos <= 0 || (rate != null && rate.isSteady())) {
        break;
      }
      Pass pass = passes.get(turn % passes.size());
      cutShort =
          shortensDelay && pass.delay() == Sweep.Delay.INJECTED
              ? target.prepareWithShortDelay(pass)
              : target.prepare(pass);
      if (cutShort == null) {
        Quota quota =
            new Quota(
                pass.isOpen() ? Long.MAX_VALUE : TURN_WRITES, Math.min(leftNanos, TURN.toNanos()));
        CompletableFuture<RunResult> run = runner.start(traffic, pass, schedule, quota, recording);
        cutShort =
            runner.await(
                run,
                recording,
                label,
                seconds ->
                    RunLine.ofUnmeasured(label, recording, (System.nanoTime() - startNanos) / 1e9));
        // The work between blocks would otherwise be compiled during the first measured ones.
        if (cutShort == null && !shortensDelay && !pass.isOpen()) {
          turns.endBlock(run.join());
          target.begin(pass.load());
        }
      }
    }
    runner.recordFailures(label, recording);
    return cutShort;
  }
}
