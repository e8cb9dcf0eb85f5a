package io.quorate.core.store;

import io.quorate.core.data.Revision;

/**
 * What a leader knows about the times in which nobody could renew a value. It decides when values
 * with a grace period expire; see docs/internals/expiry.md. All times are cluster times.
 *
 * @param writableMillis the latest time at which writes are known to have been possible. No value
 *     with a grace period expires beyond it, since an outage may have begun unnoticed
 * @param endedMillis when the latest outage ended; {@link #ONGOING} if it has not
 * @param exhausted values through this revision have seen too many outages to be extended
 * @param covered values through this revision were written before the latest outage ended
 */
public record OutageHistory(
    long writableMillis, long endedMillis, Revision exhausted, Revision covered) {

  /** In place of the end of an outage that has not ended. */
  public static final long ONGOING = Long.MAX_VALUE;

  /** The history of a node that has never led. */
  static final OutageHistory UNKNOWN = new OutageHistory(0, ONGOING, Revision.NONE, Revision.NONE);

  public boolean isOngoing() {
    return endedMillis == ONGOING;
  }

  /** Whether the entry has a time to live, and that has run out by this time. */
  public boolean hasExpired(Entry entry, long timeMillis) {
    if (entry.graceMillis() == 0) {
      return entry.expiresAtMillis() != 0 && entry.expiresAtMillis() <= timeMillis;
    }
    return expiryMillis(entry, timeMillis) <= Math.min(timeMillis, writableMillis);
  }

  /** When a value with a grace period expires, if no outage lasts beyond this time. */
  public long expiryMillis(Entry entry, long timeMillis) {
    boolean extended = isNewer(entry, exhausted) && (isOngoing() || !isNewer(entry, covered));
    long graceEndMillis = Math.min(endedMillis, timeMillis) + entry.graceMillis();
    return extended ? Math.max(entry.expiresAtMillis(), graceEndMillis) : entry.expiresAtMillis();
  }

  private static boolean isNewer(Entry entry, Revision other) {
    return Revision.newer(entry.epoch(), entry.version(), other.epoch(), other.version());
  }
}
