package io.quorate.client.call;

import io.quorate.client.KeyValue;
import io.quorate.client.Page;
import java.util.Collections;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.function.Function;

/**
 * Fetches the pages of a listing as they are needed. After a failure, it continues where it was.
 */
public final class PagingIterator implements Iterator<KeyValue> {
  private final Function<String, Page> pageAfter;
  private Iterator<KeyValue> entries = Collections.emptyIterator();
  private Optional<String> next = Optional.of("");

  public PagingIterator(Function<String, Page> pageAfter) {
    this.pageAfter = pageAfter;
  }

  @Override
  public boolean hasNext() {
    while (!entries.hasNext() && next.isPresent()) {
      Page page = pageAfter.apply(next.get());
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
