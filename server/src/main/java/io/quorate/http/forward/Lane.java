package io.quorate.http.forward;

/**
 * What a request to another node may have to wait for. A request occupies its connection while it
 * waits, so each lane has its own pools, and cannot block the others.
 */
enum Lane {
  /** Reads, which wait for no quorum. But their clients may be slow to take a large response. */
  READ,
  /** Writes that need less than the default. They can succeed while default writes cannot. */
  LOW_QUORUM,
  DEFAULT_QUORUM,
  /** Writes that need more followers than the default, and reads that await a version. */
  HIGH_QUORUM,
  /** Requests that a single slow follower can delay. */
  ALL_FOLLOWERS,
  /** Writes that wait for their condition. */
  WAIT,
  /** Unbounded streams, and snapshots. */
  STREAM,
  /** Requests for the reports of other members, which may be frozen. */
  REPORT,
  /** The requests of administrators and of this node itself. */
  CONTROL;

  /** Whether the requests keep their order within a client's connection, also across lanes. */
  boolean isOrdered() {
    return switch (this) {
      case READ, LOW_QUORUM, DEFAULT_QUORUM, HIGH_QUORUM, ALL_FOLLOWERS -> true;
      case WAIT, STREAM, REPORT, CONTROL -> false;
    };
  }

  /** Whether the requests get only a {@linkplain LaneShares share} of the node's capacity. */
  boolean isRationed() {
    return switch (this) {
      case LOW_QUORUM, HIGH_QUORUM, ALL_FOLLOWERS, WAIT, STREAM -> true;
      case READ, DEFAULT_QUORUM, REPORT, CONTROL -> false;
    };
  }

  /**
   * Whether a request of the other lane may be pipelined on a connection of this one. A change of
   * lanes costs a round trip, so only a request for more than the default has to make one.
   */
  boolean accepts(Lane other) {
    return switch (other) {
      case READ, LOW_QUORUM, DEFAULT_QUORUM -> isOrdered();
      case HIGH_QUORUM -> this == HIGH_QUORUM || this == ALL_FOLLOWERS;
      case ALL_FOLLOWERS, WAIT, STREAM, REPORT, CONTROL -> this == other;
    };
  }
}
