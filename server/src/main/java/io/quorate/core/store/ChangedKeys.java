package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReferenceArray;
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
  private final AtomicReferenceArray<Key> ring = new AtomicReferenceArray<>(CAPACITY);

  private final AtomicLong recorded = new AtomicLong();
  private final AtomicInteger readers = new AtomicInteger();

  /** Invariant: while this is false, at most one key has changed and is not recorded yet. */
  private volatile boolean inBatch;

  void record(Key key) {
    if (readers.get() > 0) {
      long number = recorded.get();
      ring.setRelease((int) (number % CAPACITY), key);
      recorded.setRelease(number + 1);
    }
  }

  /** Call this before several keys change at once, and {@link #endBatch} afterwards. */
  void beginBatch() {
    inBatch = true;
  }

  void endBatch(List<Mutation> batch) {
    for (int i = 0; i < batch.size() && readers.get() > 0; i++) {
      record(batch.get(i).key());
    }
    inBatch = false;
  }

  /** Follows the changes from now on. Any thread may call this method. */
  Cursor open() {
    readers.incrementAndGet();
    return new Cursor(recorded.get());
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
      long end = Math.min(recorded.get(), start + CAPACITY);
      for (; next < end; next++) {
        consistent &= !reread.test(ring.get((int) (next % CAPACITY)));
      }
      return consistent && recorded.get() - start < CAPACITY;
    }

    @Override
    public void close() {
      readers.decrementAndGet();
    }
  }
}
