package io.quorate.core.sim.checks;

import io.quorate.core.compare.Corruption;
import io.quorate.core.compare.Findings;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.leader.Leader;
import io.quorate.core.sim.world.SimWorld;
import io.quorate.core.store.Entry;
import io.quorate.core.store.HeapRegions;
import io.quorate.core.store.Store;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * A difference that only one comparison sees, because it is planted in a copy of a store.
 *
 * @param node 0 for the leader, f + 1 for follower f
 * @param corruption null for a key that should be gone
 */
record PlantedDifference(int node, Key key, Revision revision, @Nullable Corruption corruption) {

  /** Null if the draw has found no suitable key. */
  static @Nullable PlantedDifference draw(
      SimWorld world, Leader leader, long startVersion, SplittableRandom random) {
    int node = random.nextInt(1 + leader.followers().sizeWithLearner());
    Key key = world.oracle.keys.get(random.nextInt(world.plan.keys()));
    Entry held = leader.store().newest(key);
    if (held == null || held.isTombstone()) {
      Revision start = new Revision(leader.leadership().epoch(), startVersion);
      return node == Findings.LEADER
          ? null
          : new PlantedDifference(node, Key.of(key + " deleted"), start, null);
    }
    List<Corruption> kinds = List.of(Corruption.values());
    Corruption corruption = kinds.get(random.nextInt(kinds.size()));
    // The leader looks at its real store again, where another revision would pass for a write.
    boolean suitable =
        held.version() <= startVersion && (node != Findings.LEADER || corruption.keepsRevision());
    return suitable ? new PlantedDifference(node, key, held.revision(), corruption) : null;
  }

  Store plantInCopyOf(Store store) {
    Store copy = new Store(HeapRegions.NONE);
    store.entries().forEach(held -> copy.put(held.getValue().toMutation(held.getKey())));
    if (corruption == null) {
      copy.put(new Mutation(key, new byte[1], revision.epoch(), revision.version()));
    } else if (isCurrentIn(store)) {
      corruption.applyTo(copy, key);
    }
    return copy;
  }

  /** Whether no write has replaced the key. */
  boolean isCurrentIn(Store store) {
    Entry held = store.newest(key);
    return corruption == null || (held != null && held.revision().equals(revision));
  }
}
