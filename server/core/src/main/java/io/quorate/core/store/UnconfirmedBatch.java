package io.quorate.core.store;

import io.quorate.core.data.Mutation;
import java.util.List;

/**
 * A batch that is in the store but not confirmed. It keeps the slots of its keys, because looking
 * them up again would miss the CPU's caches in a large store.
 */
public final class UnconfirmedBatch {
  final List<Mutation> mutations;

  /** Parallels the mutations. */
  final List<Slot> slots;

  UnconfirmedBatch(List<Mutation> mutations, List<Slot> slots) {
    this.mutations = mutations;
    this.slots = slots;
  }

  public List<Mutation> mutations() {
    return mutations;
  }
}
