package io.quorate.http.keys.list;

import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.core.store.Store;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import org.jspecify.annotations.Nullable;

/**
 * The parameters of a key listing.
 *
 * @param limit of one page
 * @param count whether the response has only the number of keys in all pages
 */
public record KeyListRequest(
    KeyRange range,
    int limit,
    boolean values,
    boolean metadata,
    boolean count,
    Consistency consistency) {

  static final int MAX_LIMIT = 1000;
  private static final int DEFAULT_LIMIT = 100;

  static KeyListRequest of(Query query, Consistency defaultConsistency, ValidationErrors errors) {
    var range =
        new KeyRange(
            Parameters.keyOrPrefix(query, QueryParameter.PREFIX, errors),
            Parameters.keyOrPrefix(query, QueryParameter.AFTER, errors),
            Parameters.keyOrPrefix(query, QueryParameter.END, errors),
            Parameters.flag(query, QueryParameter.REVERSE, errors),
            Parameters.keyOrPrefix(query, QueryParameter.DELIMITER, errors));
    int limit = limit(query, errors);
    boolean count = Parameters.flag(query, QueryParameter.COUNT, errors);
    return new KeyListRequest(
        range,
        count ? MAX_LIMIT : limit,
        Parameters.flag(query, QueryParameter.VALUES, errors),
        Parameters.flag(query, QueryParameter.METADATA, errors),
        count,
        Parameters.consistency(query, defaultConsistency, errors));
  }

  /** The request for the page after this key or group. */
  KeyListRequest continuedAfter(Key last) {
    return new KeyListRequest(
        range.continuedAfter(last), limit, values, metadata, count, consistency);
  }

  /** Reads a consistent page optimistically. Null if writes interfered or the store is partial. */
  @Nullable KeyPage tryConsistentPage(Store store) {
    return KeyPage.readAtomically(store, range, limit, visibility());
  }

  /** Reads the page from a store that is not being modified. */
  KeyPage page(Store store) {
    return KeyPage.of(store, range, limit, visibility());
  }

  private KeyPage.Visibility visibility() {
    return consistency == Consistency.LOCAL
        ? KeyPage.Visibility.NEWEST
        : KeyPage.Visibility.CONFIRMED;
  }

  private static int limit(Query query, ValidationErrors errors) {
    String text = query.parameter(QueryParameter.LIMIT, errors);
    long number = text.isEmpty() ? DEFAULT_LIMIT : Parameters.number(text);
    return number >= 1 && number <= MAX_LIMIT
        ? (int) number
        : errors.invalid("limit", text, "a number of keys, 1 to " + MAX_LIMIT, 0);
  }
}
