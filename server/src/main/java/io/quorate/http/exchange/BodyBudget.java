package io.quorate.http.exchange;

import java.util.concurrent.atomic.AtomicLong;

/** A memory budget for the bodies that are being received, shared by all connections and loops. */
public final class BodyBudget {

  private final long capacity;

  /** Invariant: 0 to {@link #capacity}. */
  private final AtomicLong reserved = new AtomicLong();

  /**
   * @param capacity maximum bytes reserved at a time
   */
  public BodyBudget(long capacity) {
    this.capacity = capacity;
  }

  /** Whether this many more bytes would fit now. */
  public boolean fits(long bytes) {
    return bytes <= capacity - reserved.get();
  }

  /** Reserves this many bytes, all or none; false if they do not fit. */
  public boolean reserve(long bytes) {
    for (long before = reserved.get(); bytes <= capacity - before; before = reserved.get()) {
      if (reserved.compareAndSet(before, before + bytes)) {
        return true;
      }
    }
    return false;
  }

  /** Releases bytes obtained from {@link #reserve}. */
  public void release(long bytes) {
    reserved.addAndGet(-bytes);
  }

  public long reserved() {
    return reserved.get();
  }
}
