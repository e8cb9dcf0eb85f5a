package io.quorate.core.state;

import io.quorate.core.data.Plural;

/** Whether a node serves reads and writes as the leader, and if not, why. Immutable. */
public sealed interface ServingState {

  default boolean isServing() {
    return this == Basic.SERVING;
  }

  /** The state as text, for responses and logs. No decision may depend on the text. */
  String describe();

  /** The states without details. */
  enum Basic implements ServingState {
    SERVING("this node serves"),
    STARTING("this node is starting"),
    STOPPING("this node is stopping"),
    FOLLOWER("this node does not lead"),
    STEPPED_DOWN("this node no longer leads"),
    REMOVED("this node was removed from its cluster"),
    /** The node leads, but leaves confirmed reads to its successor. */
    DIVERGED("this node's data differs from that of the majority, so another node must take over"),
    /** The node leads, but may not serve confirmed reads. */
    READ_LEASE_EXPIRED(
        "the lease has expired, because too few followers responded in time: another node may lead by now");

    private final String text;

    Basic(String text) {
      this.text = text;
    }

    @Override
    public String describe() {
      return text;
    }
  }

  /**
   * The node runs an election.
   *
   * @param voter false for a node that is being removed, which only runs a pre-vote
   * @param progress a description of the election's progress
   */
  record Electing(boolean voter, String progress) implements ServingState {
    @Override
    public String describe() {
      return voter ? "this node is a candidate: " + progress : progress;
    }
  }

  /** A leader without disks waits until enough followers have reported that they are empty. */
  record AwaitingFollowers(int responded, int needed) implements ServingState {
    @Override
    public String describe() {
      return responded
          + " of the "
          + Plural.of(needed, "follower")
          + " needed to lead have responded";
    }
  }

  /**
   * A leader without disks has restarted, and would erase what its followers hold.
   *
   * @param holders a description of each such follower and its data
   */
  record FollowersHoldData(String holders) implements ServingState {
    @Override
    public String describe() {
      return "followers hold mutations that this leader does not have: " + holders;
    }
  }

  /** A new leader waits until enough followers have entered its epoch. */
  record AwaitingEpoch(long epoch, int entered, int needed) implements ServingState {
    @Override
    public String describe() {
      return entered
          + " of the "
          + Plural.of(needed, "follower")
          + " needed to serve have entered epoch "
          + epoch;
    }
  }

  /** A new leader waits until enough nodes have stored a membership change. */
  record AwaitingMembership(int stored, int needed) implements ServingState {
    @Override
    public String describe() {
      return stored
          + " of the "
          + Plural.of(needed, "node")
          + " needed to serve have stored the membership change";
    }
  }

  /** A new leader waits until enough followers have stored its minimum write quorum. */
  record AwaitingPolicy(int stored, int needed) implements ServingState {
    @Override
    public String describe() {
      return stored
          + " of the "
          + Plural.of(needed, "follower")
          + " needed to serve have stored the minimum write quorum";
    }
  }
}
