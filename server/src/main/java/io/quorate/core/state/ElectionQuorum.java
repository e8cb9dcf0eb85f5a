package io.quorate.core.state;

/** How many nodes must grant an epoch. */
public final class ElectionQuorum {

  private ElectionQuorum() {}

  /**
   * Enough nodes of a cluster of {@code followers} + 1 that at least one of them holds each write
   * that {@code minWriteQuorum} or more followers confirmed, and that two leaders cannot both get
   * them.
   */
  public static int needed(int followers, int minWriteQuorum) {
    int nodes = followers + 1;
    int least = Math.min(minWriteQuorum, followers);
    return Math.max(followers - least + 1, nodes / 2 + 1);
  }

  /**
   * So many followers that no candidate can get its grants without one of them, or the leader. If
   * they have promised or know something, no epoch begins without it.
   */
  public static int blocking(int followers, int minWriteQuorum) {
    return followers + 1 - needed(followers, minWriteQuorum);
  }
}
