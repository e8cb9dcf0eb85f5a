package io.quorate.core.replicate;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.message.Heartbeat.SharedSettings;
import io.quorate.core.message.LeaderHeartbeat;
import io.quorate.core.state.AvailabilitySettings;
import io.quorate.core.state.ElectionQuorum;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fixed parameters of one leadership.
 *
 * @param process the leader's process
 * @param startVersion the version at which the leadership began
 * @param elected whether the leader won an election, rather than finding its followers empty
 * @param unclean whether confirmed writes of earlier epochs may have been lost
 * @param initialMinimum the minimum write quorum with which the cluster was created
 * @param readLeaseNanos the longest time that a reply to a heartbeat allows confirmed reads; 0 if
 *     they need no read lease
 * @param forced whether the election lacked a quorum
 * @param merged the incarnations whose data, if they had any, is fully contained in the leader's
 *     initial state
 * @param founders the processes whose votes have founded the cluster in this leadership, by their
 *     node's name; empty in any later leadership
 */
public record LeaderSettings(
    ProcessIdentity process,
    long startVersion,
    boolean elected,
    boolean unclean,
    int initialMinimum,
    long readLeaseNanos,
    AvailabilitySettings availability,
    boolean forced,
    Set<Long> merged,
    Map<String, ProcessIdentity> founders) {

  /** For a leader that begins empty, with empty followers. */
  public static LeaderSettings inMemory(ProcessIdentity process, int initialMinimum) {
    return new LeaderSettings(
        process,
        0,
        false,
        false,
        initialMinimum,
        0,
        AvailabilitySettings.FIXED,
        false,
        Set.of(),
        Map.of());
  }

  LeaderHeartbeat.Origin origin() {
    if (!elected) {
      return LeaderHeartbeat.Origin.FOUNDED;
    }
    return unclean ? LeaderHeartbeat.Origin.ELECTED_UNCLEAN : LeaderHeartbeat.Origin.ELECTED;
  }

  SharedSettings shared() {
    return new SharedSettings(initialMinimum, readLeaseNanos);
  }

  boolean containsDataOf(ProcessIdentity process) {
    return merged.contains(process.incarnation());
  }

  /** How many followers must have entered the epoch before the leader serves. */
  public int servingQuorum(int followers, int minimum) {
    return elected ? Math.min(minimum, followers) : 0;
  }

  /**
   * How many outgoing voters must store a membership change before the leader serves, so that no
   * candidate with the old membership can win.
   */
  int membershipQuorum(@Nullable Membership members) {
    if (members == null || members.config().isSettled()) {
      return 0;
    }
    long outgoing = members.config().outgoing();
    boolean isLeaderNew = !JointConfig.contains(outgoing, members.self());
    int followers = Long.bitCount(outgoing) - 1;
    // A node that missed the change may know a policy with a higher minimum.
    int blocking =
        members.policy().isSet()
            ? ElectionQuorum.blockingAnyMajority(followers)
            : ElectionQuorum.blocking(followers, initialMinimum);
    return blocking + (isLeaderNew ? 1 : 0);
  }
}
