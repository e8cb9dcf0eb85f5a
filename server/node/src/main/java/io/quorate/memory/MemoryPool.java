package io.quorate.memory;

import io.quorate.memory.MemoryAccount.Kind;
import java.util.Arrays;

/**
 * Memory that several accounts share. The pool has no counter of its own, so an account that stays
 * within its reserve touches nothing that other threads write. Thread-safe.
 */
final class MemoryPool {

  private volatile long capacityBytes;
  private volatile MemoryAccount[] accounts = {};

  MemoryPool(long capacityBytes) {
    this.capacityBytes = capacityBytes;
  }

  synchronized MemoryAccount open(long limitBytes, long reserveBytes, long smallBytes, Kind kind) {
    MemoryAccount account = new MemoryAccount(this, limitBytes, reserveBytes, smallBytes, kind);
    MemoryAccount[] all = Arrays.copyOf(accounts, accounts.length + 1);
    all[all.length - 1] = account;
    accounts = all;
    return account;
  }

  void setCapacity(long bytes) {
    capacityBytes = bytes;
  }

  /** What no account uses or has in reserve; negative if the pool is overdrawn. */
  long freeBytes() {
    long free = capacityBytes;
    for (MemoryAccount account : accounts) {
      free -= account.heldBytes();
    }
    return free;
  }

  /** How much the pool lacks, as far as closing connections can and must free it. */
  long overdraftBytes() {
    long lacking = -freeBytes() - borrowedBytes(Kind.TRANSIENT);
    return Math.max(0, Math.min(lacking, borrowedBytes(Kind.PER_CONNECTION)));
  }

  /** What the accounts of this kind use beyond their reserves. */
  long borrowedBytes(Kind kind) {
    long borrowed = 0;
    for (MemoryAccount account : accounts) {
      borrowed += account.borrowedBytes(kind);
    }
    return borrowed;
  }
}
