package io.quorate.loadgen.engine.load;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.engine.client.SimulatedNode;
import io.quorate.loadgen.engine.workload.Mix;
import io.quorate.loadgen.engine.workload.Workload;
import io.quorate.loadgen.engine.workload.WriteLog;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongFunction;

/**
 * The outcome of a load of writes on a {@link SimulatedNode}.
 *
 * @param received how many requests reached the node
 */
record SimulatedRun(RunResult end, PassRecording recording, long received) {

  static SimulatedRun open(
      LongFunction<Duration> serviceTime, int workers, double rate, Quota quota) {
    return open(serviceTime, workers, rate, quota, 1);
  }

  /** Runs the quota in blocks. The result is that of the last, with the time of all. */
  static SimulatedRun open(
      LongFunction<Duration> serviceTime, int workers, double rate, Quota quota, int blocks) {
    ResumableSchedule schedule =
        new ResumableSchedule(new ArrivalSchedule(Sweep.Arrivals.CONSTANT, rate, 1), Duration.ZERO);
    return run(
        serviceTime,
        workers,
        (traffic, into) -> {
          CompletableFuture<RunResult> all =
              traffic.openLoop(schedule, quota.part(0, blocks), into);
          for (int block = 1; block < blocks; block++) {
            Quota part = quota.part(block, blocks);
            all =
                all.thenCompose(
                    before ->
                        traffic
                            .openLoop(schedule, part, into)
                            .thenApply(
                                last ->
                                    new RunResult(
                                        before.seconds() + last.seconds(),
                                        last.rateReached(),
                                        last.cutShort())));
          }
          return all;
        });
  }

  static SimulatedRun closed(LongFunction<Duration> serviceTime, int workers, Quota quota) {
    return run(serviceTime, workers, (traffic, into) -> traffic.closedLoop(quota, into));
  }

  private static SimulatedRun run(
      LongFunction<Duration> serviceTime,
      int workers,
      BiFunction<Traffic, PassRecording, CompletableFuture<RunResult>> start) {
    try (SimulatedNode node = new SimulatedNode(serviceTime)) {
      Traffic.Config config =
          new Traffic.Config(node.url(), List.of(), workers, Mix.WRITES, 1, Duration.ofSeconds(5));
      Traffic traffic =
          new Traffic(node.client(), config, new WriteLog(Workload.uniform(1, 10, 16)));
      try {
        PassRecording recording = new PassRecording();
        RunResult end = node.runUntil(start.apply(traffic, recording));
        return new SimulatedRun(end, recording, node.requests());
      } finally {
        node.runBlocking(traffic::close);
      }
    }
  }
}
