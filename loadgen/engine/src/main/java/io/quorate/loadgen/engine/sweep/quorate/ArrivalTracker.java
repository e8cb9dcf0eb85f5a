package io.quorate.loadgen.engine.sweep.quorate;

import io.quorate.charts.Reordering;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * In which order the measured writes arrived at the followers, from the leader's reports before and
 * after each block.
 */
final class ArrivalTracker {

  record Counts(String id, long received, long outOfOrder, long skipped) {}

  /** The body of {@code GET /v1/arrivals}. */
  record Report(List<Counts> followers, int overtakenKeys) {}

  /** The sums of one quorum's blocks. */
  private static final class Sums {
    private long received;
    private long outOfOrder;
    private long skipped;
    private long overtakenKeys;
    private int blocks;
  }

  private final Map<Integer, Sums> byQuorum = new TreeMap<>();
  private int overtakenKeys;

  /**
   * Adds a block. Leaves out a follower that missed a report, or that restarted and so lost its
   * counts.
   */
  void add(int quorum, Report before, Report after) {
    if (before.followers().isEmpty() || after.followers().isEmpty()) {
      return;
    }
    Sums sums = byQuorum.computeIfAbsent(quorum, first -> new Sums());
    Map<String, Counts> byId = new HashMap<>();
    before.followers().forEach(counts -> byId.put(counts.id(), counts));
    for (Counts now : after.followers()) {
      Counts earlier = byId.getOrDefault(now.id(), now);
      long received = now.received() - earlier.received();
      long outOfOrder = now.outOfOrder() - earlier.outOfOrder();
      long skipped = now.skipped() - earlier.skipped();
      if (0 <= skipped && skipped <= outOfOrder && outOfOrder <= received) {
        sums.received += received;
        sums.outOfOrder += outOfOrder;
        sums.skipped += skipped;
      }
    }
    sums.overtakenKeys += after.overtakenKeys();
    sums.blocks++;
    overtakenKeys = after.overtakenKeys();
  }

  /** Null if no block was reported. */
  @Nullable Reordering reordering() {
    List<Reordering.AtQuorum> quorums = new ArrayList<>();
    byQuorum.forEach(
        (quorum, sums) ->
            quorums.add(
                new Reordering.AtQuorum(
                    quorum,
                    sums.received,
                    sums.outOfOrder,
                    sums.skipped,
                    (double) sums.overtakenKeys / sums.blocks)));
    return quorums.isEmpty() ? null : new Reordering(quorums, overtakenKeys);
  }
}
