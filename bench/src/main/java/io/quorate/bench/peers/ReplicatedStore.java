package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.ProcFile;
import io.quorate.bench.tools.Wrk;
import io.quorate.loadgen.client.CommandException;
import io.quorate.loadgen.cluster.LocalCluster;
import io.quorate.loadgen.cluster.NodeProcess;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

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
   */
  public record Turn(double perSecond, List<Double> micros) {}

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
    List<Double> after = cpuSeconds();
    List<Double> micros = new ArrayList<>();
    for (int each = 0; each < after.size(); each++) {
      micros.add((after.get(each) - before.get(each)) * MICROS_PER_SECOND / load.responses());
    }
    return new Turn(load.perSecond(), micros);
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
