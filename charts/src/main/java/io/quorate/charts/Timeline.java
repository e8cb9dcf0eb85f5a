package io.quorate.charts;

import io.quorate.charts.json.MayBeAbsent;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writes of one key, and what each node held. Times count from the first write.
 *
 * @param nodes the leader first
 */
public record Timeline(String key, int quorum, List<Write> writes, List<Node> nodes) {
  public Timeline {
    writes = List.copyOf(writes);
    nodes = List.copyOf(nodes);
  }

  /**
   * A put or a delete.
   *
   * @param value null for a delete
   * @param confirmedMs when the response arrived, or the client stopped waiting for it
   * @param unconfirmed whether the store refused the write, or did not respond
   */
  public record Write(
      @Nullable String value,
      double sentMs,
      double confirmedMs,
      @MayBeAbsent boolean unconfirmed) {}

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
   * @param value null if the node lacked the key; {@code stopped} from when the node was down
   */
  public record Read(double atMs, @Nullable String value) {}
}
