package io.quorate.core.message;

import io.quorate.core.data.Leadership;

/** Requests the identity and progress of the receiver, which sends a {@link HeartbeatReply}. */
public sealed interface Heartbeat permits LeaderHeartbeat, Probe {

  /**
   * The settings that all nodes must share. The receiver refuses a sender with other ones.
   *
   * @param initialMinimum the minimum write quorum with which the cluster was created
   * @param readLeaseNanos the cluster's full read lease; 0 without disks
   */
  record SharedSettings(int initialMinimum, long readLeaseNanos) {}

  SharedSettings settings();

  /** The sender's leadership; {@link Leadership#NONE} in a probe. */
  Leadership leadership();
}
