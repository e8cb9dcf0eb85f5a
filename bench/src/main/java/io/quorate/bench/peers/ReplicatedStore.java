package io.quorate.bench.peers;

import io.quorate.bench.tools.Bench;
import io.quorate.loadgen.engine.cluster.LocalCluster;
import io.quorate.loadgen.engine.cluster.NodeProcess;
import java.util.List;

/**
 * A leader with followers that can be written to, in any protocol.
 *
 * @param port of the leader
 * @param processes the leader is the last
 */
public record ReplicatedStore(String name, int port, List<NodeProcess> processes, Wires wires) {

  /** Creates the wire whose writes wait for this many followers. */
  public interface Wires {
    Wire of(int port, int quorum);
  }

  /** A Quorate cluster. */
  public static ReplicatedStore of(LocalCluster cluster) {
    return new ReplicatedStore(
        "the leader", cluster.leader().port(), cluster.nodes(), HttpWire::new);
  }

  Wire wire(int quorum) {
    return wires.of(port, quorum);
  }

  /** A load of writes that this many followers must confirm. */
  public SmallPuts puts(Bench bench, int quorum) {
    return new SmallPuts(bench, name, wire(quorum));
  }
}
