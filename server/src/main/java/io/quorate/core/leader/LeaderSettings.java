package io.quorate.core.leader;

import io.quorate.core.data.JointConfig;
import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.state.ElectionQuorum;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The fixed parameters of one leadership.
 *
 * @param process the leader's process
 * @param startVersion the version at which the leadership began
 * @param elected whether the leader won an election, rather than finding its followers empty
 * @param unclean whether confirmed writes of earlier epochs may have been lost
 * @param minWriteQuorum the minimum write quorum; 0 without followers
 * @param leaseNanos how long a reply to a heartbeat allows confirmed reads; 0 if they need no lease
 * @param merged the incarnations whose data, if they had any, is fully contained in the leader's
 *     initial state
 */
public record LeaderSettings(
    ProcessIdentity process,
    long startVersion,
    boolean elected,
    boolean unclean,
    int minWriteQuorum,
    long leaseNanos,
    Set<Long> merged) {

  /** For a leader that begins empty, with empty followers. */
  static LeaderSettings inMemory(ProcessIdentity process, int minWriteQuorum) {
    return new LeaderSettings(process, 0, false, false, minWriteQuorum, 0, Set.of());
  }

  boolean containsDataOf(ProcessIdentity process) {
    return merged.contains(process.incarnation());
  }

  /** How many followers must have entered the epoch before the leader serves. */
  int servingQuorum(int followers) {
    return elected ? Math.min(minWriteQuorum, followers) : 0;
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
    return ElectionQuorum.blocking(Long.bitCount(outgoing) - 1, minWriteQuorum)
        + (isLeaderNew ? 1 : 0);
  }

  /**
   * How many followers' leases it takes to block every election. The leader itself does not vote
   * while it leads.
   */
  int leaseQuorum(int followers) {
    return leaseNanos == 0 ? 0 : ElectionQuorum.blocking(followers, minWriteQuorum);
  }
}
