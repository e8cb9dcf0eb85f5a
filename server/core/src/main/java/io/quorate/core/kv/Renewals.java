package io.quorate.core.kv;

import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Arrays;

/**
 * Keeps the grace period of a value that is renewed without one. Otherwise the next outage would
 * delete the value, and a lease's keys with it. A write with a new time to live is a renewal if it
 * requires the current value and leaves it unchanged, or if it writes a lease that has keys. Any
 * other put replaces the value with its whole lifetime.
 */
public final class Renewals {

  private Renewals() {}

  /** The resolved request, with the grace periods that its renewals keep. */
  public static WriteRequest keepGrace(WriteRequest request, Store store) {
    if (!store.expiries().anyWithGrace()
        || !request.anyChange(change -> keptMillis(change, store) > 0)) {
      return request;
    }
    return request.withChanges(
        request.changes().stream().map(change -> keepGrace(change, store)).toList());
  }

  private static Change keepGrace(Change change, Store store) {
    long keptMillis = keptMillis(change, store);
    return keptMillis > 0 ? change.withGrace(keptMillis) : change;
  }

  /** The grace period that the change keeps; 0 for none. */
  private static long keptMillis(Change change, Store store) {
    if (change.ttlMillis() <= 0 || change.graceMillis() != 0) {
      return 0;
    }
    Entry newest = store.newest(change.key());
    if (newest == null || newest.graceMillis() == 0) {
      return 0;
    }
    boolean keepsValue =
        change.condition().match() != null && Arrays.equals(change.value(), newest.value());
    return keepsValue || store.leases().count(change.key()) > 0 ? newest.graceMillis() : 0;
  }
}
