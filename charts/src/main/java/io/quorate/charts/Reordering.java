package io.quorate.charts;

import io.quorate.charts.json.Expect;
import io.quorate.charts.json.Min;
import io.quorate.charts.json.Unit;
import java.util.List;

/**
 * The order in which the measured writes arrived at the followers, under the loaded or open loop.
 * Each write arrives once at each follower.
 *
 * @param overtakenKeys on how many keys a follower would have differed from the leader after the
 *     last block, if the last arrival had won
 */
public record Reordering(List<AtQuorum> quorums, int overtakenKeys) {

  /**
   * The arrivals during the blocks of one quorum.
   *
   * @param outOfOrder arrivals after one with a higher version
   * @param skipped those of them whose key already had a newer version
   * @param meanOvertakenKeys as {@link Reordering#overtakenKeys}, averaged over the ends of the
   *     blocks
   */
  public record AtQuorum(
      @Min(1) int quorum,
      long received,
      long outOfOrder,
      long skipped,
      @Unit("keys") double meanOvertakenKeys) {

    public AtQuorum {
      Expect.inRange("/out_of_order", outOfOrder, 0, received);
      Expect.inRange("/skipped", skipped, 0, outOfOrder);
    }

    /** 0 to 1. */
    public double outOfOrderShare() {
      return received == 0 ? 0 : (double) outOfOrder / received;
    }
  }

  public Reordering {
    quorums = List.copyOf(quorums);
  }
}
