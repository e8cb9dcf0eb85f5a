package io.quorate.core.view;

import io.quorate.core.data.Plural;
import io.quorate.core.state.ElectionQuorum;

/**
 * How many more nodes may fail, whichever they are, before writes with the default quorum stop.
 *
 * @param nodes the voters, the leader included
 * @param available the voters that are connected, have entered the leader's epoch and do not lag,
 *     the leader included
 * @param defaultQuorum the default write quorum
 */
public record FaultTolerance(
    int nodes, int available, int defaultQuorum, QuorumStatus quorums, ZoneStatus zones) {
  public int failures() {
    return Math.max(0, Math.min(spareForWrites(), zones.failures()));
  }

  /**
   * How many more nodes may fail while the rest can elect a leader. A follower that lags is not
   * counted on here either, so this exceeds {@link #failures} only if writes need more than an
   * election does.
   */
  public int spareForElection() {
    return Math.max(0, available - neededToElect());
  }

  private int spareForWrites() {
    return available - Math.max(neededToElect(), neededToWrite());
  }

  /**
   * Whether default writes could go on without this zone, under a new leader if this one is there.
   */
  public boolean isWritableWithout(ZoneStatus.Zone zone) {
    int needed = Math.max(neededToWrite(), zone.hasLeader() ? neededToElect() : 0);
    return available - zone.available() >= needed && zones.sufficeWithout(zone);
  }

  private int neededToElect() {
    return ElectionQuorum.needed(nodes - 1, quorums.minimum());
  }

  /** A new leader serves only with the minimum number of followers, even if the default is 0. */
  private int neededToWrite() {
    return 1 + Math.max(defaultQuorum, Math.min(quorums.minimum(), nodes - 1));
  }

  /** Why no more nodes may fail. */
  public String reason() {
    if (zones.failures() < spareForWrites()) {
      return zones.available()
          + " of "
          + Plural.of(zones.all().size(), "zone")
          + (zones.available() == 1 ? " is" : " are")
          + " available; a write needs "
          + Plural.of(zones.settings().writeZones(), "zone");
    }
    String text =
        available
            + " of "
            + Plural.of(nodes, "node")
            + (available == 1 ? " is" : " are")
            + " available; a write needs "
            + Plural.of(neededToWrite(), "node")
            + " including the leader, and an election "
            + Plural.of(neededToElect(), "node");
    if (neededToElect() == nodes / 2 + 1) {
      return text;
    }
    return text
        + ", because the minimum write quorum is "
        + switch (quorums.mode()) {
          case FIXED -> "set to " + quorums.minimum();
          case AUTOMATIC ->
              quorums.minimum()
                  + (quorums.minimum() == defaultQuorum
                      ? ", like the default quorum"
                      : " until more followers have caught up");
          case LOWERED -> "lowered to " + quorums.minimum() + " for recent writes with that w";
        };
  }
}
