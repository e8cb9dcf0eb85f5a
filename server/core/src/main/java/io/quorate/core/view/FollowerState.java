package io.quorate.core.view;

/** The state of replication to one follower. */
public enum FollowerState {
  /** The follower may be unreachable or have restarted, and is sent only heartbeats. */
  PROBING,
  /** The follower is catching up, from the backlog or a snapshot, or lags. */
  CATCHING_UP,
  /** The follower is sent each write as soon as it is appended, and does not lag. */
  STREAMING
}
