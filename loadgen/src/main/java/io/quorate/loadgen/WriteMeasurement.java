package io.quorate.loadgen;

import io.quorate.charts.Sweep;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.client.CommandContext;
import io.quorate.loadgen.client.HttpClient;
import io.quorate.loadgen.load.ArrivalSchedule;
import io.quorate.loadgen.load.Mix;
import io.quorate.loadgen.load.PassRecording;
import io.quorate.loadgen.load.ProgressLine;
import io.quorate.loadgen.load.Quota;
import io.quorate.loadgen.load.ResumableSchedule;
import io.quorate.loadgen.load.RunMonitor;
import io.quorate.loadgen.load.RunResult;
import io.quorate.loadgen.load.Traffic;
import io.quorate.loadgen.load.Workload;
import io.quorate.loadgen.load.WriteLog;
import io.quorate.loadgen.sweep.RunLine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * An open loop of writes with Poisson arrivals, each measured from its intended start, for callers
 * that need the figures but no report.
 *
 * @param quorum followers that must confirm each write
 */
public record WriteMeasurement(
    HttpClient client, NodeUrl leader, int quorum, CommandContext context) {
  private static final int WORKERS = 100;
  private static final int KEYS = 100;
  private static final int VALUE_BYTES = 64;
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration STALL_TIMEOUT = Duration.ofSeconds(10);
  private static final double NANOS_PER_MICRO = 1e3;

  /**
   * Throughput and latency of the writes.
   *
   * @param perSecond writes confirmed
   * @param p50Us median latency, microseconds
   * @param p99Us microseconds
   */
  public record Outcome(double perSecond, double p50Us, double p99Us) {}

  /**
   * Starts {@code ratePerSecond} writes a second of {@value #VALUE_BYTES} bytes to {@value #KEYS}
   * keys for {@code length}, on at most {@value #WORKERS} connections.
   *
   * @throws CommandException when a write failed, the rate was not kept, or the user requested a
   *     stop
   */
  public Outcome run(double ratePerSecond, Duration length) throws CommandException {
    PassRecording recording = new PassRecording();
    RunResult result = write(ratePerSecond, length, recording);
    if (Boolean.FALSE.equals(result.rateReached())) {
      throw CommandException.failed(
          label(ratePerSecond)
              + ": only "
              + Math.round(recording.count() / result.seconds())
              + "/s completed");
    }
    return outcome(recording, result);
  }

  private static Outcome outcome(PassRecording recording, RunResult result) {
    Histogram nanos = recording.writes().histogram();
    return new Outcome(
        recording.count() / result.seconds(),
        nanos.getValueAtPercentile(50) / NANOS_PER_MICRO,
        nanos.getValueAtPercentile(99) / NANOS_PER_MICRO);
  }

  /**
   * As {@link #run}, to warm up: the rate need not be kept.
   *
   * @throws CommandException when a write failed, or the user requested a stop
   */
  public void warmUp(double ratePerSecond, Duration length) throws CommandException {
    write(ratePerSecond, length, new PassRecording());
  }

  /**
   * The writes confirmed per second when each connection sends its next write as soon as the
   * previous one completes: the capacity of nodes and generator together.
   *
   * @throws CommandException when a write failed, or the user requested a stop
   */
  public double capacity(int connections, Duration length) throws CommandException {
    return closedLoop(connections, length).perSecond();
  }

  /** As {@link #capacity}, with the latencies. */
  public Outcome closedLoop(int connections, Duration length) throws CommandException {
    PassRecording recording = new PassRecording();
    RunResult result =
        write(
            connections,
            "closed loop, w=" + quorum,
            traffic -> traffic.closedLoop(Quota.lasting(length), recording),
            recording);
    return outcome(recording, result);
  }

  private String label(double ratePerSecond) {
    return "open loop at " + Math.round(ratePerSecond) + "/s, w=" + quorum;
  }

  private RunResult write(double ratePerSecond, Duration length, PassRecording recording)
      throws CommandException {
    ResumableSchedule schedule =
        new ResumableSchedule(
            new ArrivalSchedule(Sweep.Arrivals.POISSON, ratePerSecond, System.nanoTime()),
            Duration.ZERO);
    return write(
        WORKERS,
        label(ratePerSecond),
        traffic -> traffic.openLoop(schedule, Quota.lasting(length), recording),
        recording);
  }

  private RunResult write(
      int workers,
      String label,
      Function<Traffic, CompletableFuture<RunResult>> load,
      PassRecording recording)
      throws CommandException {
    WriteLog log = new WriteLog(Workload.uniform(System.nanoTime(), KEYS, VALUE_BYTES));
    Traffic.Config config =
        new Traffic.Config(leader, List.of(), workers, Mix.WRITES, quorum, TIMEOUT);
    try (Traffic traffic = new Traffic(client, config, log)) {
      var run = load.apply(traffic);
      ProgressLine progress = new ProgressLine(context.out(), context.terminal());
      String cutShort =
          new RunMonitor(context.stop(), progress, () -> null, () -> null, STALL_TIMEOUT)
              .await(
                  run,
                  recording,
                  label,
                  seconds -> RunLine.ofUnmeasured(label, recording, seconds));
      if (cutShort != null) {
        throw CommandException.failed(label + ": " + cutShort);
      }
      RunResult result = run.join();
      if (recording.failed() > 0) {
        throw CommandException.failed(label + ": " + String.join(", ", recording.failures()));
      }
      return result;
    }
  }
}
