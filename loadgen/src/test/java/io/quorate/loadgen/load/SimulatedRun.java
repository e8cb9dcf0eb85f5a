package io.quorate.loadgen.load;

import io.quorate.charts.Sweep;
import io.quorate.loadgen.client.SimulatedNode;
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
record SimulatedRun(RunEnd end, PassRecording recording, long received) {

  static SimulatedRun open(
      LongFunction<Duration> serviceTime, int lanes, double rate, Quota quota) {
    ArrivalSchedule schedule = new ArrivalSchedule(Sweep.Arrivals.CONSTANT, rate, 1);
    return run(serviceTime, lanes, (traffic, into) -> traffic.open(schedule, quota, into));
  }

  static SimulatedRun closed(LongFunction<Duration> serviceTime, int lanes, Quota quota) {
    return run(serviceTime, lanes, (traffic, into) -> traffic.closed(quota, into));
  }

  private static SimulatedRun run(
      LongFunction<Duration> serviceTime,
      int lanes,
      BiFunction<Traffic, PassRecording, CompletableFuture<RunEnd>> start) {
    try (SimulatedNode node = new SimulatedNode(serviceTime)) {
      Traffic.Shape shape =
          new Traffic.Shape(node.url(), List.of(), lanes, Mix.WRITES, 1, Duration.ofSeconds(5));
      Traffic traffic =
          new Traffic(node.client(), shape, new WriteLog(Workload.uniform(1, 10, 16)));
      try {
        PassRecording recording = new PassRecording();
        RunEnd end = node.runUntil(start.apply(traffic, recording));
        return new SimulatedRun(end, recording, node.requests());
      } finally {
        node.runBlocking(traffic::close);
      }
    }
  }
}
