package io.quorate.core.store;

import org.jspecify.annotations.Nullable;

/** What a confirmed read may report about a key. */
public enum Presence {
  PRESENT,

  /** The key has no value, and only a new write can give it one. */
  ABSENT,

  /**
   * The value has expired, but a pending renewal, or a new leader whose clock is behind, could
   * still show it. The read must wait until a newer write of the key is confirmed.
   */
  UNDECIDED;

  /** Judges a key's confirmed entry at this cluster time. */
  public static Presence of(@Nullable Entry confirmed, long timeMillis) {
    if (confirmed == null || confirmed.isTombstone()) {
      return ABSENT;
    }
    long expiresAtMillis = confirmed.expiresAtMillis();
    return expiresAtMillis != 0 && expiresAtMillis <= timeMillis ? UNDECIDED : PRESENT;
  }
}
