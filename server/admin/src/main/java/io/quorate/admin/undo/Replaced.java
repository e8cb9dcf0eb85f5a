package io.quorate.admin.undo;

import io.quorate.core.data.Attributes;

/** What a write has replaced, which decides whether a revert can bring it back. */
enum Replaced {
  /** The key's previous write is older than the history. */
  UNKNOWN,
  ABSENT,
  PERMANENT,
  /** A value whose time has not passed. It may be a lock, so a revert needs {@code --expiring}. */
  EXPIRING,
  /** A value that has expired since, or that had a lease or a grace period. A revert skips it. */
  SKIPPED;

  static Replaced of(Attributes value, long nowMillis) {
    if (value.lease() != null || value.graceMillis() != 0) {
      return SKIPPED;
    }
    if (value.expiresAtMillis() == 0) {
      return PERMANENT;
    }
    return value.expiresAtMillis() > nowMillis ? EXPIRING : SKIPPED;
  }
}
