package io.quorate.core.follower;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.handle.ArrivalsHandle;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import io.quorate.core.view.ArrivalCounts;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Observes the order in which the leader's writes arrive, to show what versions prevent.
 * Replication does not depend on this class. Owned by {@link Follower}.
 */
public final class ArrivalOrder implements ArrivalsHandle {

  /** Beyond this many overtaken keys, the oldest is forgotten. */
  public static final int MAX_KEYS = 10_000;

  /**
   * The keys whose last arrival was skipped: they would be wrong if the last arrival won. Empty
   * while writes arrive in order, so that those writes need no lookup.
   */
  private final Set<Key> overtaken = new LinkedHashSet<>();

  private long received;
  private long outOfOrder;
  private long skipped;

  /** Records a write. Call this before the write is applied to the state. */
  void record(List<Mutation> write, NodeState state) {
    long version = write.get(write.size() - 1).version();
    boolean late = version <= state.lastVersion();
    if (late && state.applied().contains(version)) {
      return;
    }
    received += write.size();
    if (late) {
      outOfOrder += write.size();
    } else if (overtaken.isEmpty()) {
      return;
    }
    for (Mutation mutation : write) {
      if (mutation.attributes().receiptOnly()) {
        continue;
      }
      if (late && holdsNewer(state, mutation)) {
        recordSkipped(mutation.key());
      } else {
        overtaken.remove(mutation.key());
      }
    }
  }

  private static boolean holdsNewer(NodeState state, Mutation mutation) {
    Entry held = state.store().newest(mutation.key());
    return held != null
        && Revision.newer(held.epoch(), held.version(), mutation.epoch(), mutation.version());
  }

  private void recordSkipped(Key key) {
    skipped++;
    if (overtaken.add(key) && overtaken.size() > MAX_KEYS) {
      overtaken.remove(overtaken.iterator().next());
    }
  }

  /** Forgets the overtaken keys when the state no longer results from the arrivals alone. */
  void forgetKeys() {
    overtaken.clear();
  }

  @Override
  public ArrivalCounts counts() {
    return new ArrivalCounts(received, outOfOrder, skipped);
  }

  /** The keys that would differ from the leader's if the last arrival won. */
  @Override
  public List<Key> overtakenKeys() {
    return List.copyOf(overtaken);
  }
}
