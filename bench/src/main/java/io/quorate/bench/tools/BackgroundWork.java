package io.quorate.bench.tools;

import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Work that servers go on with after a load, such as a snapshot or the rewrite of a log. */
public final class BackgroundWork {
  private static final Duration WINDOW = Duration.ofMillis(500);

  /** A fifth of a core, which is several times what an idle cluster uses. */
  private static final Duration MAX_IDLE_CPU_TIME = WINDOW.dividedBy(5);

  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private BackgroundWork() {}

  /** Waits until the servers and their child processes use almost no CPU time. */
  public static void awaitEnd(Bench bench, List<NodeProcess> servers) throws CommandException {
    awaitEnd(bench, () -> cpuTime(servers));
  }

  static void awaitEnd(Bench bench, Supplier<Duration> cpuTime) throws CommandException {
    bench.await(
        () -> {
          Duration before = cpuTime.get();
          bench.pause(WINDOW);
          Duration used = cpuTime.get().minus(before);
          // The sum falls when a child exits, which hides what the others have used.
          return !used.isNegative() && used.compareTo(MAX_IDLE_CPU_TIME) <= 0;
        },
        TIMEOUT,
        Duration.ZERO,
        "the servers are still busy after " + TIMEOUT.toMinutes() + " min without load");
  }

  private static Duration cpuTime(List<NodeProcess> servers) {
    return servers.stream()
        .map(server -> server.process().toHandle())
        .flatMap(process -> Stream.concat(Stream.of(process), process.descendants()))
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .reduce(Duration.ZERO, Duration::plus);
  }
}
