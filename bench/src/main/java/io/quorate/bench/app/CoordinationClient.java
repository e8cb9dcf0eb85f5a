package io.quorate.bench.app;

import java.util.function.Consumer;

/** The operations that are compared with etcd. */
interface CoordinationClient extends StoreClient {
  /** Waits for the lock, runs the action, and releases the lock. */
  void withLock(String name, Runnable action);

  /** Reads two decimal balances and moves one unit atomically, again after each conflict. */
  void transfer(String from, String to);

  /**
   * Lists keys with the prefix and their values, beginning at {@code from}, and returns how many
   * there were.
   */
  int scan(String prefix, String from, int limit);

  /** Passes each new value of the key to the listener. Returns the action that ends the watch. */
  Runnable watch(String key, Consumer<byte[]> listener);
}
