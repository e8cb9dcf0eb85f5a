package io.quorate.http.keys;

import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.Store;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.Query;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a key listing.
 *
 * @param prefix empty if omitted
 * @param after empty if omitted
 */
record KeyListRequest(
    Key prefix, Key after, int limit, boolean values, boolean metadata, Consistency consistency) {

  static final int MAX_LIMIT = 1000;
  private static final int DEFAULT_LIMIT = 100;

  static KeyListRequest of(Query query, Consistency defaultConsistency, ValidationErrors errors) {
    return new KeyListRequest(
        Parameters.keyOrPrefix(query, "prefix", errors),
        Parameters.keyOrPrefix(query, "after", errors),
        limit(query, errors),
        Parameters.flag(query, "values", errors),
        Parameters.flag(query, "metadata", errors),
        Parameters.consistency(query, defaultConsistency, errors));
  }

  /** Reads a consistent page optimistically. Null if writes interfered or the store is partial. */
  @Nullable KeyPage tryConsistentPage(Store store) {
    return KeyPage.readAtomically(store, prefix, after, limit, visibility());
  }

  /** Reads the page from a store that is not being modified. */
  KeyPage page(Store store) {
    return KeyPage.of(store, prefix, after, limit, visibility());
  }

  private KeyPage.Visibility visibility() {
    return consistency == Consistency.LOCAL
        ? KeyPage.Visibility.NEWEST
        : KeyPage.Visibility.CONFIRMED;
  }

  private static int limit(Query query, ValidationErrors errors) {
    String text = query.parameter("limit", errors);
    long number = text.isEmpty() ? DEFAULT_LIMIT : Parameters.number(text);
    return number >= 1 && number <= MAX_LIMIT
        ? (int) number
        : errors.invalid("limit", text, "a number of keys, 1 to " + MAX_LIMIT, 0);
  }
}
