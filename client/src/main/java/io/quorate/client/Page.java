package io.quorate.client;

import java.util.List;
import java.util.Optional;

/**
 * A page of a listing. It can be empty although more follow.
 *
 * @param next what to list after for the next page; empty on the last one
 * @param revision a watch after this revision misses no change to the page
 */
public record Page(List<KeyValue> entries, Optional<String> next, Revision revision) {
  /** Copies the entries. */
  public Page {
    entries = List.copyOf(entries);
  }
}
