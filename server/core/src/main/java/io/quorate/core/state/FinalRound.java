package io.quorate.core.state;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.store.Store;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;

/**
 * The last mutations of a snapshot, which were read at once and wait to be sent, and the heap that
 * they retain. A large value costs nothing until the store replaces it, because both share it.
 */
final class FinalRound implements Iterator<Mutation> {

  /** The objects of a mutation. */
  private static final int MUTATION_BYTES = 100;

  private final ArrayDeque<Mutation> unsent = new ArrayDeque<>();

  /** The lengths of the unsent values that the store still has. */
  private final Map<Key, Integer> shared = new HashMap<>();

  private long heapBytes;

  /** Adds a mutation that was read from the store's entries. */
  void addEntry(Mutation mutation) {
    unsent.add(mutation);
    heapBytes += MUTATION_BYTES + mutation.sizeBytes();
    byte[] value = mutation.value();
    if (value != null && Store.sharesValueOf(value.length)) {
      shared.put(mutation.key(), value.length);
      heapBytes -= value.length;
    }
  }

  /** Adds a receipt, which {@link Store#heapBytes} counts. Receipts follow all entries. */
  void addReceipt(Mutation receipt) {
    unsent.add(receipt);
  }

  /** The store has replaced this key's value. */
  void onReplaced(Key key) {
    heapBytes += stopSharing(key);
  }

  private int stopSharing(Key key) {
    Integer length = shared.remove(key);
    return length == null ? 0 : length;
  }

  long heapBytes() {
    return heapBytes;
  }

  @Override
  public boolean hasNext() {
    return !unsent.isEmpty();
  }

  @Override
  public Mutation next() {
    Mutation next = unsent.remove();
    if (!next.attributes().receiptOnly()) {
      heapBytes += stopSharing(next.key());
      heapBytes -= MUTATION_BYTES + next.sizeBytes();
    }
    return next;
  }
}
