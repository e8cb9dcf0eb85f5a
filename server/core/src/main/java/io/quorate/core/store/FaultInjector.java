package io.quorate.core.store;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;

/**
 * Changes a store without replication, so that a test can show that the difference is detected.
 * Only tests may call it, on the owner's thread.
 */
public final class FaultInjector {

  private FaultInjector() {}

  /**
   * Flips the lowest bit of the value's first byte, and keeps its version. Returns false if the key
   * has no value or an empty one.
   */
  public static boolean flipByte(Store store, Key key) {
    Entry held = store.newest(key);
    byte[] value = held == null ? null : held.value();
    if (held == null || value == null || value.length == 0) {
      return false;
    }
    byte[] altered = value.clone();
    altered[0] ^= 1;
    replace(store, new Mutation(key, altered, held.epoch(), held.version()));
    return true;
  }

  /** Raises the key's version by one, and keeps its value. Returns false if it has none. */
  public static boolean raiseVersion(Store store, Key key) {
    Entry held = store.newest(key);
    if (held == null || held.isTombstone()) {
      return false;
    }
    replace(store, new Mutation(key, held.value(), held.epoch(), held.version() + 1));
    return true;
  }

  private static void replace(Store store, Mutation mutation) {
    Entry held = store.newest(mutation.key());
    if (held != null) {
      store.remove(mutation.key(), held.epoch(), held.version());
    }
    store.apply(mutation);
  }
}
