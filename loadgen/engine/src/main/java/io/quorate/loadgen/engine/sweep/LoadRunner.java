package io.quorate.loadgen.engine.sweep;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.load.ArrivalSchedule;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.ResumableSchedule;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.monitor.RunMonitor;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.progress.SweepOutput;
import io.quorate.loadgen.engine.sweep.store.MismatchCounter;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Starts the runs of a sweep, waits for them, and remembers their failures. */
final class LoadRunner {

  private static final Duration RESPONSE_SLACK = Duration.ofSeconds(2);

  /** After this many timeouts without a successful request, the cluster is considered down. */
  private static final int SILENT_TIMEOUTS = 2;

  private final SweepSettings settings;
  private final boolean hasZones;
  private final MismatchCounter mismatches;
  private final SweepOutput output;
  private final RunMonitor monitor;

  private final SplittableRandom arrivalSeeds;
  private final List<String> failures = new ArrayList<>();

  LoadRunner(SweepTarget target, SweepSettings settings, SweepOutput output) {
    this.settings = settings;
    hasZones = target.hasZones();
    mismatches = new MismatchCounter(target.replicas(), target::writtenKeys);
    this.output = output;
    monitor =
        new RunMonitor(
            output.context().stop(),
            output.details(),
            target::failure,
            target::leaderChange,
            settings.timeout().multipliedBy(SILENT_TIMEOUTS).plus(RESPONSE_SLACK));

    arrivalSeeds = new SplittableRandom(settings.workload().seed());
  }

  /**
   * A new schedule for an open pass; null for a closed one.
   *
   * @param allowance see {@link ResumableSchedule}
   */
  @Nullable ResumableSchedule schedule(Pass pass, Duration allowance) {
    Sweep.Arrivals arrivals = settings.arrivals();
    Double rate = settings.rate();
    return !pass.isOpen() || arrivals == null || rate == null
        ? null
        : new ResumableSchedule(
            new ArrivalSchedule(arrivals, rate, arrivalSeeds.nextLong()), allowance);
  }

  /** Even one zone is requested explicitly, because the cluster's default may be higher. */
  void setQuorum(Traffic traffic, int quorum, int zones) {
    traffic.setQuorum(quorum, hasZones ? zones : null);
  }

  /** Starts a run with the pass's quorum: an open loop on the schedule, or else a closed loop. */
  CompletableFuture<RunResult> start(
      Traffic traffic,
      Pass pass,
      @Nullable ResumableSchedule schedule,
      Quota quota,
      PassRecording into) {
    setQuorum(traffic, pass.quorum(), pass.zones());
    return schedule == null
        ? traffic.closedLoop(quota, into)
        : traffic.openLoop(schedule, quota, into);
  }

  /**
   * Waits for a run, and shows this line meanwhile. Returns why the run did not finish, or null if
   * it did.
   */
  @Nullable String await(
      CompletableFuture<RunResult> run,
      PassRecording recording,
      String label,
      Function<Double, String> line) {
    String cutShort = monitor.await(run, recording, label, line);
    return cutShort == null ? monitor.cutShort() : cutShort;
  }

  MismatchCounter mismatches() {
    return mismatches;
  }

  SweepOutput output() {
    return output;
  }

  void recordFailures(String label, PassRecording recording) {
    recording.failures().forEach(each -> failures.add(label + ": " + each));
  }

  /** One line for each part of the sweep that had failures, listing them. */
  List<String> failures() {
    return List.copyOf(failures);
  }
}
