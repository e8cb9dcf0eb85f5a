package io.quorate.core.store;

import io.quorate.core.data.Key;
import org.jspecify.annotations.Nullable;

/** What a confirmed read may report about a key. */
public enum Presence {
  PRESENT,

  /** The key has no value, and only a new write can give it one. */
  ABSENT,

  /**
   * The value has expired or its lease has ended, but a pending renewal, or a new leader whose
   * clock is behind, could still show it. The read must wait until a newer write of the key is
   * confirmed.
   */
  UNDECIDED;

  /** Judges a key's confirmed entry at this cluster time. Any thread may call this method. */
  public static Presence of(Store store, Key key, @Nullable Entry confirmed, long timeMillis) {
    if (confirmed == null || confirmed.isTombstone()) {
      return ABSENT;
    }
    Key leaseKey = confirmed.lease();
    if (leaseKey != null) {
      Entry lease = store.confirmed(leaseKey);
      if (lease == null
          || lease.expiresAtMillis() == 0
          || store.outages().hasExpired(lease, timeMillis)) {
        return UNDECIDED;
      }
      // Since the entry was read, its lease may have ended and been created again.
      return lease.version() < confirmed.version() || isCurrent(store, key, confirmed)
          ? PRESENT
          : UNDECIDED;
    }
    return store.outages().hasExpired(confirmed, timeMillis) ? UNDECIDED : PRESENT;
  }

  private static boolean isCurrent(Store store, Key key, Entry entry) {
    Entry current = store.confirmed(key);
    return current != null && current.version() == entry.version();
  }
}
