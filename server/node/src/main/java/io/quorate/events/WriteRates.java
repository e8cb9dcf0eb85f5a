package io.quorate.events;

import io.quorate.metrics.DurationCounts;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The writes of each recent second, from the growth of the newest version. A write pays nothing for
 * this. Followers count, too, because a leader's memory is lost in the very failover that somebody
 * wants to look at. Owned by the core's loop.
 */
public final class WriteRates {

  static final int CAPACITY = 600;

  private final LatencyMeter latencies;

  /** Oldest first. Seconds without writes are left out. */
  private final ArrayDeque<WriteSecond> seconds = new ArrayDeque<>();

  /** The node's role at the previous sample; null if the node did not count then. */
  private @Nullable RoleSpan role;

  private long version;
  private long secondMillis;
  private long count;

  /**
   * @param histograms the latencies of all writes that this node has completed as a leader
   */
  public WriteRates(Supplier<Collection<DurationCounts>> histograms) {
    this.latencies = new LatencyMeter(histograms);
  }

  /**
   * Call this at every tick.
   *
   * @param current null unless the node leads, or receives writes as they are made
   */
  public void sample(@Nullable RoleSpan current, long lastVersion, long nowMillis) {
    boolean sameLeader =
        role != null
            && current != null
            && role.epoch() == current.epoch()
            && role.leader().equals(current.leader());
    if (!sameLeader || nowMillis - secondMillis >= WriteSecond.MILLIS) {
      endSecond();
      secondMillis = nowMillis - Math.floorMod(nowMillis, WriteSecond.MILLIS);
    }
    if (sameLeader) {
      count += Math.max(0, lastVersion - version);
    }
    role = current;
    version = lastVersion;
  }

  private void endSecond() {
    if (role == null) {
      return;
    }
    boolean leads = role.role().leads();
    WriteSecond.Latency latency = leads ? latencies.take() : null;
    if (count > 0 || latency != null) {
      seconds.add(new WriteSecond(secondMillis, role.leader(), count, !leads, latency));
    }
    if (seconds.size() > CAPACITY) {
      seconds.remove();
    }
    count = 0;
  }

  /** The completed seconds that end after this time. */
  public List<WriteSecond> since(long fromMillis) {
    return seconds.stream()
        .filter(second -> second.timeMillis() + WriteSecond.MILLIS > fromMillis)
        .toList();
  }
}
