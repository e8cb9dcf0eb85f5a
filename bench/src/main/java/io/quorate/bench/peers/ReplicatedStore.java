package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.bench.tools.Wrk;
import io.quorate.command.CommandException;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.time.Duration;
import java.util.List;

/**
 * A leader with followers that {@link ClosedLoopClient} can write to, in any protocol.
 *
 * @param port of the leader
 * @param processes the leader is the last
 */
public record ReplicatedStore(String name, int port, List<NodeProcess> processes, Writes writes) {

  /** Creates the write requests for a quorum and a value size. */
  public interface Writes {
    Protocol of(int quorum, int valueBytes);
  }

  /** A Quorate cluster. */
  public static ReplicatedStore of(LocalCluster cluster) {
    return http("the leader", cluster.leader().port(), cluster.nodes());
  }

  static ReplicatedStore http(String name, int port, List<NodeProcess> processes) {
    return new ReplicatedStore(
        name, port, processes, (quorum, valueBytes) -> HttpWrites.puts(port, quorum, valueBytes));
  }

  /**
   * Loads the store with the default number of connections, and returns the writes per second.
   *
   * @throws CommandException when a write was not confirmed by {@code quorum} followers
   */
  public double puts(Bench bench, int quorum, int valueBytes, Duration length)
      throws CommandException {
    Protocol protocol = writes.of(quorum, valueBytes);
    return ClosedLoopClient.run(bench, name, port, protocol, Wrk.CONNECTIONS, length).perSecond();
  }
}
