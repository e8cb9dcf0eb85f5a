package io.quorate.client.call;

import io.quorate.client.KeyValue;
import io.quorate.client.Listing;
import io.quorate.client.ListingPage;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Fetches the pages of a listing as they are needed. After a failure, it continues where it was.
 */
public final class PagingIterator implements Iterator<KeyValue> {
  private final Function<Listing, ListingPage> fetch;
  private Iterator<KeyValue> entries = Collections.emptyIterator();
  private Optional<Listing> next;

  public PagingIterator(Listing listing, Function<Listing, ListingPage> fetch) {
    this.next = Optional.of(listing);
    this.fetch = fetch;
  }

  @Override
  public boolean hasNext() {
    while (!entries.hasNext() && next.isPresent()) {
      ListingPage page = fetch.apply(next.get());
      entries = page.entries().iterator();
      next = page.next();
    }
    return entries.hasNext();
  }

  @Override
  public KeyValue next() {
    if (!hasNext()) {
      throw new NoSuchElementException();
    }
    return entries.next();
  }
}
