package io.quorate.replication.api;

/** The outcome of a requested leadership change or membership change. */
public sealed interface ClusterChangeResult {

  /**
   * This node leads and serves.
   *
   * @param id of this node
   * @param baseVersion the version at which the epoch begins
   * @param unclean whether this was a forced promotion, so that confirmed writes may be missing
   */
  record Promoted(String id, long epoch, long baseVersion, boolean unclean)
      implements ClusterChangeResult {}

  /**
   * Another node leads in place of this one.
   *
   * @param from id of this node
   * @param to id of the node that leads
   * @param epoch the new leader's
   * @param pausedNanos how long no write was assigned a version
   */
  record Transferred(String from, String to, long epoch, long pausedNanos)
      implements ClusterChangeResult {}

  /**
   * The membership change is complete.
   *
   * @param epoch of the leadership that began with the new members
   * @param pausedNanos how long no write was assigned a version
   */
  record Reconfigured(long epoch, long pausedNanos) implements ClusterChangeResult {}

  /**
   * The change was refused without lasting harm: a later attempt can still succeed.
   *
   * @param reason what is missing, and what could be lost by forcing the change
   * @param votes nodes that voted or would vote for the epoch, the candidate included
   * @param needed the votes required; 0 when the refusal has another cause
   */
  record Refused(String reason, int votes, int needed) implements ClusterChangeResult {

    /** A refusal that is not about votes. */
    public Refused(String reason) {
      this(reason, 0, 0);
    }
  }

  /**
   * The timeout expired before the change was complete.
   *
   * @param reason how far the change got, and who leads now
   */
  record TimedOut(String reason) implements ClusterChangeResult {}

  /** The named node is not one of this leader's followers. */
  record UnknownTarget(String reason) implements ClusterChangeResult {}
}
