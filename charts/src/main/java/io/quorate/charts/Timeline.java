package io.quorate.charts;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The confirmed writes of one key, and what each node held. Times count from the first write.
 *
 * @param nodes the leader first
 */
public record Timeline(String key, int quorum, List<Write> writes, List<Node> nodes) {
  public Timeline {
    writes = List.copyOf(writes);
    nodes = List.copyOf(nodes);
  }

  public record Write(String value, double sentMs, double confirmedMs) {}

  /**
   * What one node held.
   *
   * @param reads the first read, and each that found another value than the one before
   * @param wrong whether the node's last value is the fault
   */
  public record Node(String name, List<Read> reads, boolean wrong) {
    public Node {
      reads = List.copyOf(reads);
    }
  }

  /**
   * A change that a read found.
   *
   * @param value null if the node lacked the key
   */
  public record Read(double atMs, @Nullable String value) {}
}
