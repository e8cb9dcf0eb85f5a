package io.quorate.client;

import java.util.List;
import java.util.Optional;

/**
 * A page of a {@link Listing}. It can be empty although more follow.
 *
 * @param prefixes with a {@linkplain Listing#delimiter delimiter}, the beginnings of the keys that
 *     were left out, each up to and including the delimiter
 * @param next the rest of the listing; empty on the last page
 * @param revision a watch after this revision misses no change to the page
 */
public record ListingPage(
    List<KeyValue> entries, List<String> prefixes, Optional<Listing> next, Revision revision) {
  /** Copies the lists. */
  public ListingPage {
    entries = List.copyOf(entries);
    prefixes = List.copyOf(prefixes);
  }
}
