package io.quorate.core.sim.checks;

import io.quorate.core.data.Key;
import io.quorate.core.data.Leadership;
import io.quorate.core.state.NodeState;
import io.quorate.core.store.Entry;
import java.util.Arrays;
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
      if (!isSame(entry, entries[key])) {
        entries[key] = entry;
        changed = true;
      }
    }
    return changed;
  }

  /** The store unpacks a new object for each read. */
  private static boolean isSame(@Nullable Entry one, @Nullable Entry other) {
    if (one == null || other == null) {
      return one == null && other == null;
    }
    return one.version() == other.version()
        && one.epoch() == other.epoch()
        && one.expiresAtMillis() == other.expiresAtMillis()
        && Arrays.equals(one.value(), other.value());
  }

  /** The key's newest entry at the last {@link #poll}. */
  @Nullable Entry newest(int key) {
    return entries[key];
  }
}
