package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Collections;
import java.util.Iterator;
import java.util.Map;

/**
 * The entries and receipts that a node writes to the snapshot on its disk. The store's owner
 * creates it together with the head. Another thread may read it while the store changes, because
 * recovery replays the log from the head's position on top of it.
 *
 * <p>That replay can apply a late write that the node skipped for a newer delete. The tombstone
 * must then be in the snapshot, although it may be collected before the reader reaches its key. So
 * the tombstones above the applied version are captured at the start. They come first, and a later
 * entry of the same key replaces them.
 */
public final class CheckpointEntries implements Iterator<Mutation> {

  private final Iterator<Mutation> tombstones;
  private final Iterator<Map.Entry<Key, Entry>> entries;
  private final Iterator<Mutation> receipts;

  public CheckpointEntries(StateHead head, Store store) {
    this.tombstones =
        head.lastVersion() > head.appliedVersion()
            ? store.tombstoneList().above(head.appliedVersion()).iterator()
            : Collections.emptyIterator();
    this.entries = store.entries().iterator();
    this.receipts = store.copyOfReceipts().iterator();
  }

  @Override
  public boolean hasNext() {
    return tombstones.hasNext() || entries.hasNext() || receipts.hasNext();
  }

  @Override
  public Mutation next() {
    if (tombstones.hasNext()) {
      return tombstones.next();
    }
    if (!entries.hasNext()) {
      return receipts.next();
    }
    Map.Entry<Key, Entry> held = entries.next();
    return held.getValue().toMutation(held.getKey());
  }
}
