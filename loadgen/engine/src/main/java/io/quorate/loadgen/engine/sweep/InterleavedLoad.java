package io.quorate.loadgen.engine.sweep;

import io.quorate.charts.EnumNames;
import io.quorate.charts.Sweep;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Extension;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepPlan;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.report.PassOutcome;
import io.quorate.loadgen.engine.sweep.report.SweepReport;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Measures the passes of one load and round together. Each cycle runs one block of every pass, in a
 * random order, so that changes of the machine's speed affect all passes alike.
 */
final class InterleavedLoad {

  /** How often the results are saved, until an extension begins. Saving disturbs the next block. */
  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(30);

  /**
   * How long the heartbeats that commit a lower minimum may lag behind the write that lowered it.
   */
  private static final Duration COMMIT_PAUSE = Duration.ofMillis(50);

  private final SweepPlan plan;
  private final SweepSettings settings;
  private final LoadRunner runner;
  private final SweepTarget target;
  private final SweepReport report;
  private final Sweep.Load load;
  private final int cycles;
  private final Extension extension;
  private final Map<Pass, PassBlocks> passes = new LinkedHashMap<>();
  private final long startNanos = System.nanoTime();

  /** How many blocks have ended, of all passes. */
  private int ended;

  /** When the last cycle of the quota began. */
  private long extendedNanos;

  InterleavedLoad(
      SweepPlan plan,
      List<Pass> passes,
      LoadRunner runner,
      SweepTarget target,
      SweepReport report) {
    this.plan = plan;
    this.settings = plan.settings();
    this.runner = runner;
    this.target = target;
    this.report = report;
    this.load = passes.get(0).load();
    this.cycles = plan.blocks(load);
    this.extension = plan.extension(load);
    passes.forEach(
        pass ->
            this.passes.put(
                pass, new PassBlocks(pass, cycles, runner.schedule(pass, plan.longestWait(pass)))));
  }

  /**
   * Runs all blocks, and reports the passes however they end.
   *
   * @return why the sweep cannot continue, or null
   */
  @Nullable String measure(Traffic traffic, Random order) throws CommandException {
    target.begin(load);
    String cutShort = null;
    long savedNanos = startNanos;
    boolean last = false;
    for (int cycle = 0; !last && cutShort == null; cycle++) {
      if (cycle == cycles - 1) {
        extendedNanos = System.nanoTime();
      } else if (cycle == cycles) {
        runner.output().step(EnumNames.of(load), extension.minSeconds());
      }
      last = cycle >= cycles - 1 && !isExtended();
      if (cycle < cycles && System.nanoTime() - savedNanos > SAVE_INTERVAL.toNanos()) {
        report.save(outcomes());
        savedNanos = System.nanoTime();
      }
      for (Pass pass : Pass.shuffled(List.copyOf(passes.keySet()), order)) {
        PassBlocks blocks = Objects.requireNonNull(passes.get(pass));
        if (cutShort == null && blocks.cutShort() == null) {
          if (cycle < cycles) {
            runner.output().step(EnumNames.of(load), plan.blockSeconds(pass));
          }
          cutShort = block(traffic, blocks, settings.quota().part(cycle % cycles, cycles), last);
        }
      }
    }
    for (PassBlocks blocks : passes.values()) {
      runner.recordFailures(blocks.pass().label(), blocks.recording());
      if (!blocks.isEmpty()) {
        runner.output().details().print(blocks.describe(settings.rounds(), settings.quota()));
      }
    }
    report.add(outcomes());
    return cutShort;
  }

  /**
   * Whether a further cycle follows the one that begins. More load would not save a failed sweep.
   */
  private boolean isExtended() {
    return passes.values().stream()
            .allMatch(blocks -> blocks.cutShort() == null && blocks.recording().failed() == 0)
        && extension.continues(
            extendedSeconds(), passes.values().stream().map(PassBlocks::writes).toList());
  }

  private double extendedSeconds() {
    return (System.nanoTime() - extendedNanos) / 1e9;
  }

  private @Nullable String block(Traffic traffic, PassBlocks blocks, Quota quota, boolean last) {
    Pass pass = blocks.pass();
    String failure = target.prepare(pass);
    if (failure == null && target.isBelowMinimum(pass.quorum())) {
      failure = lowerMinimum(traffic, pass);
      if (failure == null && target.isBelowMinimum(pass.quorum())) {
        blocks.cancel(
            "not measured, because the leader keeps a higher minimum write quorum while nodes are missing");
        return null;
      }
    }
    if (failure != null) {
      return failure;
    }
    long blockNanos = System.nanoTime();
    CompletableFuture<RunResult> run =
        runner.start(traffic, pass, blocks.schedule(), quota, blocks.recording());
    String cutShort = runner.await(run, blocks.recording(), pass.label(), seconds -> progress());
    // A rate that was too much for this quorum is reported, and the other passes continue.
    boolean overloaded =
        pass.isOpen() && run.isDone() && cutShort != null && cutShort.equals(run.join().cutShort());
    if (cutShort != null && !overloaded) {
      traffic.close();
    }
    RunResult unfinished = new RunResult((System.nanoTime() - blockNanos) / 1e9, null, cutShort);
    blocks.endBlock(run.getNow(unfinished));
    ended++;
    if (cutShort != null && !overloaded) {
      return cutShort;
    }
    if (last && plan.countsMismatches(pass)) {
      runner.mismatches().count(pass.quorum(), () -> target.endBlock(pass));
    } else {
      target.endBlock(pass);
    }
    return null;
  }

  /**
   * Has the leader lower its minimum write quorum with a write that is not measured.
   *
   * @return why the sweep cannot continue, or null
   */
  private @Nullable String lowerMinimum(Traffic traffic, Pass pass) {
    PassRecording unmeasured = new PassRecording();
    String cutShort =
        runner.await(
            runner.start(traffic, pass, null, Quota.ofWrites(1), unmeasured),
            unmeasured,
            pass.label(),
            seconds -> progress());
    runner.recordFailures(pass.label(), unmeasured);
    LockSupport.parkNanos(COMMIT_PAUSE.toNanos());
    target.begin(load);
    return cutShort;
  }

  private String progress() {
    int all = cycles * passes.size();
    if (ended >= all) {
      return String.format(
          Locale.ROOT,
          "%s: block %d, at most %.0f s left",
          EnumNames.of(load),
          ended + 1,
          Math.max(0, extension.maxSeconds() - extendedSeconds()));
    }
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    return String.format(Locale.ROOT, "%s: block %d of %d", EnumNames.of(load), ended + 1, all)
        + (ended < passes.size()
            ? ""
            : String.format(Locale.ROOT, ", %.0f s left", seconds * (all - ended) / ended));
  }

  private List<PassOutcome> outcomes() {
    return passes.values().stream()
        .filter(blocks -> !blocks.isEmpty())
        .map(PassBlocks::outcome)
        .toList();
  }

  /** Which passes ended before their quota was used up, and why. */
  List<String> passesCutShort() {
    return passes.values().stream()
        .filter(blocks -> blocks.cutShort() != null)
        .map(blocks -> blocks.pass().label() + ": " + blocks.cutShort())
        .toList();
  }
}
