package io.quorate.replication.api;

import io.quorate.core.view.LeaderLoad;
import io.quorate.log.LogCounts;
import io.quorate.metrics.DurationCounts;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Measurements of a node at one moment, in addition to its status.
 *
 * @param log null where nothing is on disk
 * @param leader null on a follower
 */
public record Measures(NodeStatus status, @Nullable OfLog log, @Nullable OfLeader leader) {

  /**
   * Measurements of the log.
   *
   * @param freeBytes the guaranteed free capacity, without the reserve for data other than writes
   * @param diskFreeBytes free space on the disk; empty if the disk reports no size
   */
  public record OfLog(LogCounts counts, long freeBytes, OptionalLong diskFreeBytes) {}

  /**
   * Measurements of a leader.
   *
   * @param confirmationLagNanos age of the oldest write that is not confirmed, accurate to a tick;
   *     0 when there is none
   * @param followers in the order of the status
   */
  public record OfLeader(
      LeaderLoad load, int queuedWrites, long confirmationLagNanos, List<OfFollower> followers) {}

  /**
   * Measurements of a follower, as its leader knows them.
   *
   * @param address host and port of its URL, which no two followers share
   * @param connected whether the follower is available for write quorums
   * @param lagNanos age of the oldest write that it has not acknowledged, accurate to a tick; 0
   *     when there is none
   * @param roundTrips of the batches sent to it since the leadership began
   */
  public record OfFollower(
      String address, boolean connected, long lagNanos, DurationCounts roundTrips) {}
}
