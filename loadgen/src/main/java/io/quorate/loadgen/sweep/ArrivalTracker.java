package io.quorate.loadgen.sweep;

import io.quorate.charts.Reordering;
import io.quorate.charts.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * In which order the measured writes arrived at the followers, from the leader's reports before and
 * after each block.
 */
final class ArrivalTracker {

  private record Counts(long received, long outOfOrder, long skipped) {}

  /** The body of {@code GET /v1/arrivals}. */
  record Report(Map<String, Counts> followers, int overtakenKeys) {

    /** Null if the body is no such report. */
    static @Nullable Report of(byte[] body) {
      JsonValue json = JsonValue.parseObject(body);
      List<JsonValue> listed = json == null ? null : json.getObjects("followers");
      if (json == null || listed == null || listed.isEmpty()) {
        return null;
      }
      Map<String, Counts> followers = new HashMap<>();
      for (JsonValue each : listed) {
        followers.put(
            String.valueOf(each.getString("id")),
            new Counts(
                count(each, "received"), count(each, "out_of_order"), count(each, "skipped")));
      }
      return new Report(followers, (int) count(json, "overtaken_keys"));
    }

    private static long count(JsonValue json, String name) {
      return Objects.requireNonNullElse(json.getLong(name), 0L);
    }
  }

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
    Sums sums = byQuorum.computeIfAbsent(quorum, first -> new Sums());
    after
        .followers()
        .forEach(
            (id, now) -> {
              Counts earlier = before.followers().get(id);
              if (earlier == null) {
                return;
              }
              Counts added =
                  new Counts(
                      now.received() - earlier.received(),
                      now.outOfOrder() - earlier.outOfOrder(),
                      now.skipped() - earlier.skipped());
              if (0 <= added.skipped()
                  && added.skipped() <= added.outOfOrder()
                  && added.outOfOrder() <= added.received()) {
                sums.received += added.received();
                sums.outOfOrder += added.outOfOrder();
                sums.skipped += added.skipped();
              }
            });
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
