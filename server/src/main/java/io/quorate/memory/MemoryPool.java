package io.quorate.memory;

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

  synchronized MemoryAccount open(
      long limitBytes, long reserveBytes, long smallBytes, boolean guaranteed) {
    MemoryAccount account =
        new MemoryAccount(this, limitBytes, reserveBytes, smallBytes, guaranteed);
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

  /** How much of what the accounts have borrowed the pool does not have. */
  long overdraftBytes() {
    long borrowed = 0;
    for (MemoryAccount account : accounts) {
      borrowed += account.borrowedBytes();
    }
    return Math.max(0, Math.min(borrowed, -freeBytes()));
  }
}
