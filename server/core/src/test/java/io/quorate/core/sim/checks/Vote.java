package io.quorate.core.sim.checks;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.QuorumPolicy;
import io.quorate.core.data.Revision;
import io.quorate.core.data.VersionRanges;
import io.quorate.core.store.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node held when it voted. That state cannot change while the candidate can still pull it.
 *
 * @param process the incarnation that voted
 * @param entered the leadership whose epoch the node had entered
 * @param applied the node had all writes of that leadership through this version
 * @param appliedAbove the versions that it had beyond a gap
 * @param intact false if the node was installing a snapshot in place
 * @param unclean the flag that the node reported
 * @param policy the policy that the node had stored
 * @param entries the node's newest entry of each key
 */
public record Vote(
    NodeMonitor process,
    Leadership entered,
    long applied,
    VersionRanges appliedAbove,
    boolean intact,
    boolean unclean,
    QuorumPolicy policy,
    List<@Nullable Entry> entries) {

  public boolean isEmpty() {
    return entered.equals(Leadership.NONE);
  }

  /** Whether the node still held everything that it had ever acknowledged. */
  public boolean isComplete() {
    return intact && !isEmpty();
  }

  Revision prefix() {
    return new Revision(entered.epoch(), applied);
  }
}
