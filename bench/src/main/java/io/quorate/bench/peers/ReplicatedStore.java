package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * A leader with followers that {@link ClosedLoopClient} can write to, in any protocol.
 *
 * @param port of the leader
 * @param processes the leader is the last
 */
public record ReplicatedStore(String name, int port, List<NodeProcess> processes, Writes writes) {
  private static final double MICROS_PER_SECOND = 1e6;

  /** Creates the write requests for a quorum and a value size. */
  public interface Writes {
    Protocol of(int quorum, int valueBytes);
  }

  /**
   * The result of a turn.
   *
   * @param micros CPU time of each process per confirmed write; empty if the system does not report
   *     it
   * @param latencies in nanoseconds; null if the client does not measure them
   */
  public record Turn(double perSecond, List<Double> micros, @Nullable Histogram latencies) {}

  /** A Quorate cluster. */
  public static ReplicatedStore of(LocalCluster cluster) {
    return http("the leader", cluster.leader().port(), cluster.nodes());
  }

  static ReplicatedStore http(String name, int port, List<NodeProcess> processes) {
    return new ReplicatedStore(
        name, port, processes, (quorum, valueBytes) -> HttpWrites.puts(port, quorum, valueBytes));
  }

  /**
   * Loads the store with the default number of connections.
   *
   * @throws CommandException when a write was not confirmed by {@code quorum} followers
   */
  public Turn puts(Bench bench, int quorum, int valueBytes, Duration length)
      throws CommandException {
    Protocol protocol = writes.of(quorum, valueBytes);
    List<Double> before = cpuSeconds();
    ClosedLoopClient.Load load =
        ClosedLoopClient.run(bench, name, port, protocol, Wrk.CONNECTIONS, length);
    return new Turn(load.perSecond(), microsSince(before, load.responses()), null);
  }

  /** As {@link #puts}, from a {@link ThreadedClient}. */
  public Turn putsFromThreads(
      Bench bench, int quorum, int valueBytes, int connections, Duration length)
      throws CommandException {
    List<Protocol> protocols = new ArrayList<>();
    for (int each = 0; each < connections; each++) {
      protocols.add(writes.of(quorum, valueBytes));
    }
    List<Double> before = cpuSeconds();
    long startNanos = System.nanoTime();
    Histogram latencies = ThreadedClient.run(bench, name, port, protocols, length);
    double seconds = (System.nanoTime() - startNanos) / 1e9;
    long responses = latencies.getTotalCount();
    return new Turn(responses / seconds, microsSince(before, responses), latencies);
  }

  private List<Double> microsSince(List<Double> before, long responses) throws CommandException {
    List<Double> after = cpuSeconds();
    List<Double> micros = new ArrayList<>();
    for (int each = 0; each < after.size(); each++) {
      micros.add((after.get(each) - before.get(each)) * MICROS_PER_SECOND / responses);
    }
    return micros;
  }

  private List<Double> cpuSeconds() throws CommandException {
    List<Double> seconds = new ArrayList<>();
    if (ProcFile.isAvailable()) {
      for (NodeProcess process : processes) {
        seconds.add(ProcFile.cpuSecondsOfTree(process.pid()));
      }
    }
    return seconds;
  }
}
