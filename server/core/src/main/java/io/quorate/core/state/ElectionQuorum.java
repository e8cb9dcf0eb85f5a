package io.quorate.core.state;

/** The quorum sizes of an election. */
public final class ElectionQuorum {

  private ElectionQuorum() {}

  /**
   * The votes needed in a cluster of {@code followers} + 1 nodes. An election quorum must intersect
   * every write quorum, so that some voter has each write that the leader and {@code
   * minWriteQuorum} followers stored (Howard et al., Flexible Paxos). It must also be a majority,
   * so that two candidates cannot win the same epoch.
   */
  public static int needed(int followers, int minWriteQuorum) {
    int nodes = followers + 1;
    int writeQuorum = Math.min(minWriteQuorum, followers);
    return Math.max(followers - writeQuorum + 1, nodes / 2 + 1);
  }

  /**
   * How many followers, together with the leader, intersect every election quorum. No epoch can
   * begin against their read leases, or without the membership that they have stored.
   */
  public static int blocking(int followers, int minWriteQuorum) {
    return followers + 1 - needed(followers, minWriteQuorum);
  }

  /**
   * How many followers, together with the leader, intersect every majority, and so every election
   * quorum whatever the minimum write quorum is.
   */
  public static int blockingAnyMajority(int followers) {
    return followers / 2;
  }
}
