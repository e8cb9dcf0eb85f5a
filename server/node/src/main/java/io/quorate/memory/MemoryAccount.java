package io.quorate.memory;

import java.util.concurrent.atomic.AtomicLong;

/**
 * The memory of one kind of load. An account always gets its reserve, borrows more while its pool
 * has free memory, and never exceeds its limit. Thread-safe.
 */
public final class MemoryAccount {

  /** What happens to an account's memory when its pool is short. */
  enum Kind {
    /** Closing connections frees it. */
    PER_CONNECTION,
    /** It is freed by itself, when its next charge does not fit or sooner. */
    TRANSIENT,
    /** The operator has set the limit, so the account gets all of it. */
    CONFIGURED
  }

  private final MemoryPool pool;
  private final long limitBytes;
  private final long reserveBytes;
  private final long smallBytes;
  private final Kind kind;
  private final AtomicLong usedBytes = new AtomicLong();

  /**
   * @param smallBytes a charge of up to this size may overdraw the pool
   */
  MemoryAccount(MemoryPool pool, long limitBytes, long reserveBytes, long smallBytes, Kind kind) {
    this.pool = pool;
    this.limitBytes = limitBytes;
    this.reserveBytes = Math.min(reserveBytes, limitBytes);
    this.smallBytes = smallBytes;
    this.kind = kind;
  }

  /** An account that shares its memory with no other. */
  public static MemoryAccount withLimit(long limitBytes) {
    return new MemoryAccount(new MemoryPool(0), limitBytes, 0, 0, Kind.CONFIGURED);
  }

  /** Whether this many more bytes would fit now. */
  public boolean fits(long bytes) {
    long used = usedBytes.get();
    if (bytes > limitBytes - used) {
      return false;
    }
    return fitsWithoutPool(bytes, used + bytes)
        || used + bytes - Math.max(used, reserveBytes) <= pool.freeBytes();
  }

  private boolean fitsWithoutPool(long bytes, long usedAfter) {
    return usedAfter <= reserveBytes || bytes <= smallBytes || kind == Kind.CONFIGURED;
  }

  /** Whether nothing more fits. */
  public boolean isFull() {
    return !fits(1);
  }

  /** Whether the account has reached its own limit, whatever the pool has. */
  public boolean isAtLimit() {
    return usedBytes.get() >= limitBytes;
  }

  /** Whether nothing more fits because the pool has no more, although the limit would allow it. */
  public boolean isShort() {
    return isFull() && !isAtLimit();
  }

  /** Charges this many bytes, all or none; false if they do not fit. */
  public boolean reserve(long bytes) {
    // Charged before it is checked, so that two threads cannot both take the last bytes.
    long used = usedBytes.addAndGet(bytes);
    if (bytes == 0
        || (used <= limitBytes && (fitsWithoutPool(bytes, used) || pool.freeBytes() >= 0))) {
      return true;
    }
    release(bytes);
    return false;
  }

  /** Charges memory that is in use already, even if it does not fit; credits a negative amount. */
  public void add(long bytes) {
    usedBytes.addAndGet(bytes);
  }

  public void release(long bytes) {
    usedBytes.addAndGet(-bytes);
  }

  public long usedBytes() {
    return usedBytes.get();
  }

  /** What the pool cannot give to other accounts. */
  long heldBytes() {
    return Math.max(usedBytes.get(), reserveBytes);
  }

  /** What an account of this kind uses beyond its reserve; 0 for another kind. */
  long borrowedBytes(Kind wanted) {
    return kind == wanted ? Math.max(0, usedBytes.get() - reserveBytes) : 0;
  }
}
