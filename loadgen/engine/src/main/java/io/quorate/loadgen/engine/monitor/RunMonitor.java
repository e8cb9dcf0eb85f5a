package io.quorate.loadgen.engine.monitor;

import io.quorate.command.ProgressLine;
import io.quorate.loadgen.engine.client.StopSignal;
import io.quorate.loadgen.engine.load.PassRecording;
import io.quorate.loadgen.engine.load.RunResult;
import io.quorate.loadgen.engine.load.StallTimer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Waits for runs of a load, shows their progress, and detects when one cannot finish. */
public final class RunMonitor {
  private static final long POLL_MILLIS = 20;
  private static final long LEADER_POLL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** Ctrl-C on a terminal also stops the nodes, possibly before the stop signal arrives here. */
  private static final Duration STOP_GRACE = Duration.ofMillis(300);

  private final StopSignal stop;
  private final ProgressLine progress;
  private final Supplier<@Nullable String> clusterFailure;
  private final Supplier<@Nullable String> leaderChange;
  private final Duration stallTimeout;

  /** How long the runs since the last success took: each may be shorter than the stall timeout. */
  private long failedRunsNanos;

  /**
   * @param clusterFailure why the cluster cannot continue, or null
   * @param leaderChange describes a change of leader, or returns null. Called while requests fail,
   *     and after each run, because a former leader forwards requests without failing them
   * @param stallTimeout if requests are pending and none succeeds for this long, the cluster is
   *     considered down
   */
  public RunMonitor(
      StopSignal stop,
      ProgressLine progress,
      Supplier<@Nullable String> clusterFailure,
      Supplier<@Nullable String> leaderChange,
      Duration stallTimeout) {
    this.stop = stop;
    this.progress = progress;
    this.clusterFailure = clusterFailure;
    this.leaderChange = leaderChange;
    this.stallTimeout = stallTimeout;
  }

  /**
   * Waits for a run.
   *
   * @param line the progress line, given the seconds since the start
   * @return why the run did not finish, or null if it did
   */
  public @Nullable String await(
      CompletableFuture<RunResult> run,
      PassRecording recording,
      String label,
      Function<Double, String> line) {
    long startNanos = System.nanoTime();
    StallTimer stall = new StallTimer(recording, startNanos);
    long succeededBefore = recording.count();

    long leaderPolledNanos = startNanos;
    while (!isDone(run)) {
      long nowNanos = System.nanoTime();
      String cutShort = cutShort();
      if (cutShort != null) {
        return cutShort;
      }
      if (recording.failed() > 0 && nowNanos - leaderPolledNanos > LEADER_POLL_NANOS) {
        leaderPolledNanos = nowNanos;
        String change = leaderChange.get();
        if (change != null) {
          return change;
        }
      }
      long earlierNanos = recording.count() == succeededBefore ? failedRunsNanos : 0;
      if (earlierNanos + stall.stalledNanos(nowNanos) > stallTimeout.toNanos()) {
        return label + ": no request succeeded for " + stallTimeout.toSeconds() + " s";
      }

      progress.update(() -> line.apply((nowNanos - startNanos) / 1e9));
    }
    boolean allFailed = recording.failed() > 0 && recording.count() == succeededBefore;
    failedRunsNanos = allFailed ? failedRunsNanos + System.nanoTime() - startNanos : 0;
    String change = leaderChange.get();
    return change == null ? run.join().cutShort() : change;
  }

  /** Why no run can continue, or null. */
  public @Nullable String cutShort() {
    String failure = clusterFailure.get();
    if (stop.isRequested() || (failure != null && stop.await(STOP_GRACE))) {
      return StopSignal.STOPPED;
    }
    return failure;
  }

  private static boolean isDone(CompletableFuture<RunResult> run) {
    try {
      run.get(POLL_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException notYet) {
      return false;
    } catch (InterruptedException | ExecutionException bug) {
      throw new IllegalStateException(bug);
    }
  }
}
