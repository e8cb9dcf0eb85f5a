package io.quorate.core.leader;

import io.quorate.core.data.Membership;
import io.quorate.core.data.ProcessIdentity;
import io.quorate.core.data.JointConfig;
import io.quorate.core.state.ElectionQuorum;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a leadership begins with.
 *
 * @param process of the node that leads
 * @param base the version at which it began
 * @param elected whether the nodes have granted it, or were only found to be empty
 * @param unclean whether confirmed writes may have been lost before it
 * @param minWriteQuorum the least write quorum that a write may ask for; 0 where there are no
 *     followers
 * @param leaseNanos how long a reply to a heartbeat allows confirmed reads; 0 when they need none
 * @param merged incarnations of the nodes whose data is completely in the state that it began with,
 *     or that had none
 */
public record LeaderSettings(
    ProcessIdentity process,
    long base,
    boolean elected,
    boolean unclean,
    int minWriteQuorum,
    long leaseNanos,
    Set<Long> merged) {

  /** For a leader that begins empty, with empty followers. */
  static LeaderSettings inMemory(ProcessIdentity process, int minWriteQuorum) {
    return new LeaderSettings(process, 0, false, false, minWriteQuorum, 0, Set.of());
  }

  boolean isMerged(ProcessIdentity process) {
    return merged.contains(process.incarnation());
  }

  /** How many followers must have entered before it serves. */
  int servingFollowers(int followers) {
    return elected ? Math.min(minWriteQuorum, followers) : 0;
  }

  /**
   * How many of the nodes that counted before a change must know of it before it serves, so that
   * nobody who does not know of it can win an epoch.
   */
  int knowingFollowers(@Nullable Membership members) {
    if (members == null || members.config().isSettled()) {
      return 0;
    }
    long before = members.config().outgoing();
    boolean isLeaderNew = !JointConfig.has(before, members.self());
    return ElectionQuorum.blocking(Long.bitCount(before) - 1, minWriteQuorum) + (isLeaderNew ? 1 : 0);
  }

  /**
   * How many followers must have answered recently so that no other node can win an epoch. The
   * leader itself grants none while it leads.
   */
  int leaseFollowers(int followers) {
    return leaseNanos == 0 ? 0 : ElectionQuorum.blocking(followers, minWriteQuorum);
  }
}
