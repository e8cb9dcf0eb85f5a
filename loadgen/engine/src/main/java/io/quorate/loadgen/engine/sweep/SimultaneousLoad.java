package io.quorate.loadgen.engine.sweep;

import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.Quota;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.Traffic;
import io.quorate.loadgen.engine.sweep.plan.Pass;
import io.quorate.loadgen.engine.sweep.plan.SweepSettings;
import io.quorate.loadgen.engine.sweep.statistics.Block;
import io.quorate.loadgen.engine.sweep.store.SweepTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Divides the connections of a closed loop among the quorums, which then write at the same time. On
 * a few cores, the scheduler changes the latency from one block to the next by more than a follower
 * does. Simultaneous writes share that noise, so it cancels in their ratio.
 */
final class SimultaneousLoad {
  private static final String LABEL = "all quorums at once";
  private static final Duration CYCLE = Duration.ofMillis(100);

  private record Run(Pass pass, PassRecording recording, CompletableFuture<RunResult> result) {}

  private final SweepSettings settings;
  private final LoadRunner runner;
  private final SweepTarget target;
  private final List<Map<Pass, Block>> cycles = new ArrayList<>();

  SimultaneousLoad(SweepSettings settings, LoadRunner runner, SweepTarget target) {
    this.settings = settings;
    this.runner = runner;
    this.target = target;
  }

  /** The writes of each pass, for each cycle that has ended. */
  List<Map<Pass, Block>> cycles() {
    return List.copyOf(cycles);
  }

  /**
   * Does nothing unless there are several passes, and a connection for each.
   *
   * @param passes of a closed loop, which differ only in their quorum
   * @return why the sweep cannot continue, or null
   */
  @Nullable String run(List<Pass> passes, Duration length, Random order) {
    int connections = passes.size() < 2 ? 0 : settings.connections(passes.get(0).load());
    if (connections == 0 || connections < passes.size() || length.isZero()) {
      return null;
    }
    runner.output().step(LABEL, length.toMillis() / 1e3);
    String cutShort = target.prepare(passes.get(0));
    List<Traffic> groups =
        Stream.generate(() -> target.connect(connections / passes.size(), settings.mix()))
            .limit(passes.size())
            .toList();
    try {
      long endNanos = System.nanoTime() + length.toNanos();
      while (cutShort == null && System.nanoTime() - endNanos < 0) {
        // A node may always serve one group first, so no quorum keeps its group.
        cutShort = cycle(Pass.shuffled(passes, order), groups);
      }
      return cutShort;
    } finally {
      groups.forEach(Traffic::close);
    }
  }

  private @Nullable String cycle(List<Pass> passes, List<Traffic> groups) {
    List<Run> runs = new ArrayList<>();
    for (int group = 0; group < groups.size(); group++) {
      Pass pass = passes.get(group);
      PassRecording recording = new PassRecording();
      runs.add(
          new Run(
              pass,
              recording,
              runner.start(groups.get(group), pass, null, Quota.lasting(CYCLE), recording)));
    }
    // No run is evaluated before all have ended, because that work would slow down the others.
    String cutShort = null;
    for (Run run : runs) {
      if (cutShort == null) {
        cutShort = runner.await(run.result(), run.recording(), LABEL, seconds -> LABEL);
      }
    }
    runs.forEach(run -> runner.recordFailures(LABEL, run.recording()));
    if (cutShort == null) {
      Map<Pass, Block> blocks = new HashMap<>();
      for (Run run : runs) {
        double seconds = run.result().join().seconds();
        blocks.put(run.pass(), new Block(run.recording().writes().histogram(), seconds));
      }
      cycles.add(blocks);
    }
    return cutShort;
  }
}
