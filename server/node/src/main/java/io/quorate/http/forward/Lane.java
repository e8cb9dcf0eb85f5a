package io.quorate.http.forward;

/**
 * What a request to another node may have to wait for. A request occupies its connection while it
 * waits, so each lane has its own connections, and cannot block the others.
 *
 * <p>Each quorum is a lane. Of two different quorums, a degraded node or zone may block only one.
 *
 * @param followers for a write with another quorum than the default; else 0
 * @param zones likewise
 */
record Lane(Kind kind, int followers, int zones) {

  enum Kind {
    /** Reads, which wait for no quorum. */
    READ,
    /** Writes that need less than the default. They can succeed while default writes cannot. */
    LOW_QUORUM,
    DEFAULT_QUORUM,
    /**
     * Writes that need more followers or zones than the default, and reads that await a version.
     */
    HIGH_QUORUM,
    /** Writes that wait for their condition. */
    WAIT,
    /** Unbounded streams. */
    STREAM,
    /** Requests for the reports of other members, which may be frozen. */
    REPORT,
    /** The requests of this node and of administrators. The leader serves few snapshots at once. */
    CONTROL,
    /** The checks of new connections, which are closed afterwards. */
    PROBE
  }

  static final Lane READ = of(Kind.READ);
  static final Lane DEFAULT_QUORUM = of(Kind.DEFAULT_QUORUM);
  static final Lane AWAITED_VERSION = of(Kind.HIGH_QUORUM);

  /** Writes that any slow follower can delay. */
  static final Lane ALL_FOLLOWERS =
      new Lane(Kind.HIGH_QUORUM, Integer.MAX_VALUE, Integer.MAX_VALUE);

  /** Comparisons of the replicas, which may take long although every follower is fast. */
  static final Lane CONVERGENCE = new Lane(Kind.HIGH_QUORUM, Integer.MAX_VALUE, 0);

  static final Lane WAIT = of(Kind.WAIT);
  static final Lane STREAM = of(Kind.STREAM);
  static final Lane REPORT = of(Kind.REPORT);
  static final Lane CONTROL = of(Kind.CONTROL);
  static final Lane PROBE = of(Kind.PROBE);

  private static Lane of(Kind kind) {
    return new Lane(kind, 0, 0);
  }

  /** Whether the requests keep their order within a client's connection, also across lanes. */
  boolean isOrdered() {
    return switch (kind) {
      case READ, LOW_QUORUM, DEFAULT_QUORUM, HIGH_QUORUM -> true;
      case WAIT, STREAM, REPORT, CONTROL, PROBE -> false;
    };
  }

  /** Whether the requests get only a {@linkplain LaneShares share} of the node's capacity. */
  boolean isRationed() {
    return switch (kind) {
      case LOW_QUORUM, HIGH_QUORUM, WAIT, STREAM -> true;
      case READ, DEFAULT_QUORUM, REPORT, CONTROL, PROBE -> false;
    };
  }

  /**
   * Whether a request of the other lane may be pipelined on a connection of this one. A change of
   * lanes costs a round trip, so only a request for more than the default has to make one.
   */
  boolean accepts(Lane other) {
    return switch (other.kind) {
      case READ, LOW_QUORUM, DEFAULT_QUORUM -> isOrdered();
      case HIGH_QUORUM ->
          kind == Kind.HIGH_QUORUM && followers >= other.followers && zones >= other.zones;
      case WAIT, STREAM, REPORT, CONTROL, PROBE -> kind == other.kind;
    };
  }
}
