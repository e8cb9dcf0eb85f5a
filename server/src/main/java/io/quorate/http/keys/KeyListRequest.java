package io.quorate.http.keys;

import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.Store;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.PercentCode;
import io.quorate.http.text.Query;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a key listing.
 *
 * @param prefix empty if omitted
 * @param after empty if omitted
 */
record KeyListRequest(Key prefix, Key after, int limit, Consistency consistency) {

  static final int MOST_KEYS = 1000;
  private static final int DEFAULT_LIMIT = 100;

  static KeyListRequest of(Query query, Consistency defaultConsistency, Faults errors) {
    return new KeyListRequest(
        Parameters.bound(query, "prefix", errors),
        Parameters.bound(query, "after", errors),
        limit(query, errors),
        Parameters.consistency(query, defaultConsistency, errors));
  }

  /** Reads a consistent page optimistically. Null if writes interfered or the store is partial. */
  @Nullable KeyPage pageAtOneMoment(Store store) {
    return KeyPage.atOneMoment(store, prefix, after, limit, visibility());
  }

  /** Reads the page from a store that is not being modified. */
  KeyPage page(Store store) {
    return KeyPage.of(store, prefix, after, limit, visibility());
  }

  private KeyPage.Shown visibility() {
    return consistency == Consistency.LOCAL ? KeyPage.Shown.NEWEST : KeyPage.Shown.CONFIRMED;
  }

  private static int limit(Query query, Faults errors) {
    String text = query.parameter("limit", errors);
    long number = text.isEmpty() ? DEFAULT_LIMIT : Parameters.number(text);
    return number >= 1 && number <= MOST_KEYS
        ? (int) number
        : errors.badRequest(
            "limit="
                + PercentCode.shown(text)
                + ": limit takes a number of keys, 1 to "
                + MOST_KEYS,
            0);
  }
}
