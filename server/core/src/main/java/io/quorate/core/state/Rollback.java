package io.quorate.core.state;

import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import io.quorate.core.store.Store;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * The writes that a node has to drop although clients may rely on them.
 *
 * @param after the last revision that the node's state shares with the one that replaces it
 * @param through the last revision that the node has applied
 * @param mayLackDeletes whether tombstones in that range may have been collected
 */
public record Rollback(Revision after, Revision through, boolean mayLackDeletes) {

  /**
   * The newest of these writes for each key, in no order. Any thread may read the stream. Entries
   * of later epochs are the remains of an interrupted snapshot, and so are left out.
   */
  public Stream<Mutation> writesIn(Store store) {
    return StreamSupport.stream(store.entries().spliterator(), false)
        .filter(held -> !held.getKey().isInternal())
        .filter(held -> held.getValue().revision().compareTo(after) > 0)
        .filter(held -> held.getValue().epoch() <= through.epoch())
        .map(held -> store.inWallTime(held.getValue().toMutation(held.getKey())));
  }
}
