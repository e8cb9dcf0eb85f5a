package io.quorate.core.sim;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Detects changes to everything that {@link StoreMonitor} and {@link AtomicityMonitor} read of a
 * state. Most steps change nothing, and repeating those checks would take much of a simulation's
 * time.
 */
final class StateChanges {

  private record Summary(
      Leadership entered, Leadership votedFor, long applied, boolean complete, boolean partial) {}

  private final NodeState state;
  private final List<Key> keys;
  private final @Nullable Entry[] entries;
  private @Nullable Summary summary;

  StateChanges(NodeState state, List<Key> keys) {
    this.state = state;
    this.keys = keys;
    this.entries = new Entry[keys.size()];
  }

  /** Whether the state has changed since the last call. The first call returns true. */
  @SuppressWarnings("ReferenceEquality") // a new value or revision is always a new entry
  boolean poll() {
    Summary current =
        new Summary(
            state.epochState().leadership(),
            state.votedFor(),
            state.appliedVersion(),
            state.isIntact(),
            state.store().isPartial());
    boolean changed = !current.equals(summary);
    summary = current;
    for (int key = 0; key < entries.length; key++) {
      Entry entry = state.store().newest(keys.get(key));
      if (entry != entries[key]) {
        entries[key] = entry;
        changed = true;
      }
    }
    return changed;
  }
}
