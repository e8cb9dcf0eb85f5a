package io.quorate.core.leader;

import io.quorate.core.replicate.FollowerProgress;

/**
 * The port through which flow control measures a node's leaderships. An observer changes nothing in
 * them.
 */
public interface LeaderObserver {

  LeaderObserver NONE = new LeaderObserver() {};

  /** The calls that follow concern this leader. */
  default void onBegun(Leader leader) {}

  /** Called at each tick, before the leader judges its followers. */
  default void beforeTick(long nowNanos) {}

  /** Called at each tick, after the leader has released its stuck writes. */
  default void afterTick(long nowNanos) {}

  /** The follower has replied to a heartbeat after this time. */
  default void onRoundTrip(FollowerProgress follower, long roundTripNanos) {}

  default void onStopped() {}
}
