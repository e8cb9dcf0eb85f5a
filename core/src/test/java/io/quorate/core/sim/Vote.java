package io.quorate.core.sim;

import io.quorate.core.data.Leadership;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a node held when it voted. That state cannot change while the candidate can still pull it.
 *
 * @param process the incarnation that voted
 * @param entered the leadership whose epoch the node had entered
 * @param applied the node had all writes of that leadership through this version
 * @param intact false if the node was installing a snapshot in place
 * @param unclean the flag that the node reported
 * @param entries the node's newest entry of each key
 */
record Vote(
    NodeMonitor process,
    Leadership entered,
    long applied,
    boolean intact,
    boolean unclean,
    List<@Nullable Entry> entries) {

  boolean isEmpty() {
    return entered.equals(Leadership.NONE);
  }

  /** Whether the node still held everything that it had ever acknowledged. */
  boolean isComplete() {
    return intact && !isEmpty();
  }

  Revision prefix() {
    return new Revision(entered.epoch(), applied);
  }
}
