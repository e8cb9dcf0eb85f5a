package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.lang.invoke.VarHandle;
import java.util.List;
import java.util.function.Predicate;

/**
 * The keys whose entries have changed recently, so that a reader of many keys can correct what it
 * has read. The store's owner records each key after changing it, and only while there are readers.
 * The owner never waits for a reader.
 */
final class ChangedKeys {
  /** A reader gives up once this many keys have changed since it began. */
  static final int CAPACITY = 4_096;

  /** Change number n is at n modulo {@link #CAPACITY}. */
  private final Key[] ring = new Key[CAPACITY];

  /** Written by the owner, after the ring. */
  private volatile long recorded;

  /** Written under this object's lock, which the owner does not take to record. */
  private volatile int readers;

  /** Invariant: while this is false, at most one key has changed and is not recorded yet. */
  private volatile boolean inBatch;

  void record(Key key) {
    if (readers > 0) {
      long number = recorded;
      VarHandle.storeStoreFence();
      ring[(int) (number % CAPACITY)] = key;
      recorded = number + 1;
    }
  }

  /** Call this before several keys change at once, and {@link #endBatch} afterwards. */
  void beginBatch() {
    inBatch = true;
  }

  void endBatch(List<Mutation> batch) {
    for (int i = 0; i < batch.size() && readers > 0; i++) {
      record(batch.get(i).key());
    }
    inBatch = false;
  }

  /** Follows the changes from now on. Any thread may call this method. */
  Cursor open() {
    addReaders(1);
    return new Cursor(recorded);
  }

  private synchronized void addReaders(int count) {
    readers += count;
  }

  /** One reader's position. */
  final class Cursor implements AutoCloseable {
    private final long start;
    private long next;

    private Cursor(long start) {
      this.start = start;
      this.next = start;
    }

    /**
     * Visits the keys that have changed since the last call.
     *
     * @param reread reads the key again if the reader needs it, and returns whether it did
     * @return whether everything that was read before this call belongs to one moment
     */
    boolean catchUp(Predicate<Key> reread) {
      boolean consistent = !inBatch;
      long end = Math.min(recorded, start + CAPACITY);
      for (; next < end; next++) {
        consistent &= !reread.test(ring[(int) (next % CAPACITY)]);
      }
      VarHandle.acquireFence();
      return consistent && recorded - start < CAPACITY;
    }

    @Override
    public void close() {
      addReaders(-1);
    }
  }
}
