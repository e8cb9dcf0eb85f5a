package io.quorate.core.replicate;

import io.quorate.core.data.JointConfig;
import io.quorate.core.message.LeaderHealth;

/** The port through which replication learns whether enough followers support their leader. */
public interface LeaderStanding {

  /**
   * The report for the next heartbeat to a follower with this recent round trip.
   *
   * @param couldLead whether that follower keeps up, and has disk space
   */
  LeaderHealth health(long roundTripNanos, boolean couldLead, long nowNanos);

  /**
   * Whether enough voters have replied to block every election at that time.
   *
   * @param except a follower that does not count, or {@link JointConfig#NO_NODE}
   */
  boolean wasUnchallengedAt(long nanos, int except);
}
