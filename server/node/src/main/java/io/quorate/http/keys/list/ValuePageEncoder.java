package io.quorate.http.keys.list;

import io.quorate.core.store.KeyPage;
import io.quorate.core.store.Store;
import io.quorate.http.exchange.PacedBody;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.keys.read.KeyResponses;
import io.quorate.http.text.JsonText;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;

/**
 * Encodes a page of keys with their values in pieces, each of which takes well under a millisecond.
 */
final class ValuePageEncoder implements Iterator<byte[]> {
  /** A page ends before its values exceed this, unless it has only one. */
  private static final int MAX_VALUE_BYTES = 1 << 20;

  /** About the memory of an item, besides its key and value. */
  private static final long ITEM_OVERHEAD_BYTES = 100;

  private final KeyPage page;
  private final List<KeyPage.Item> items;
  private final Store store;
  private int nextItem;

  /** The rest of a large item. */
  private Iterator<byte[]> large = Collections.emptyIterator();

  private boolean ended;

  private ValuePageEncoder(KeyPage page, Store store) {
    this.page = page;
    this.items = page.ungrouped();
    this.store = store;
  }

  static Response response(KeyPage page, Store store, TurnQueue queue) {
    KeyPage limited =
        page.limitedTo(
            MAX_VALUE_BYTES,
            item -> page.range().groupOf(item.key()) == null ? value(item).length : 0);
    // The page has its own copies of all keys and small values.
    long retainedBytes =
        limited.items().stream()
            .mapToLong(item -> ITEM_OVERHEAD_BYTES + item.key().bytes().length + value(item).length)
            .sum();
    return Response.ofParts(
        Response.JSON, new PacedBody(queue, new ValuePageEncoder(limited, store), retainedBytes));
  }

  private static byte[] value(KeyPage.Item item) {
    return Objects.requireNonNull(item.entry().value());
  }

  @Override
  public boolean hasNext() {
    return !ended;
  }

  @Override
  public byte[] next() {
    if (ended) {
      throw new NoSuchElementException();
    }
    if (large.hasNext()) {
      return large.next();
    }
    ByteArrayOutputStream piece = new ByteArrayOutputStream();
    if (nextItem == 0) {
      piece.writeBytes("{\"keys\":[".getBytes(StandardCharsets.US_ASCII));
    }
    while (nextItem < items.size() && piece.size() < KeyResponses.PIECE_BYTES) {
      if (nextItem > 0) {
        piece.write(',');
      }
      KeyPage.Item item = items.get(nextItem++);
      byte[] value = value(item);
      if (value.length > KeyResponses.MAX_UNSTREAMED_BYTES) {
        large = KeyResponses.largeJson(item.key(), item.entry(), value, store);
        return piece.toByteArray();
      }
      piece.writeBytes(KeyResponses.json(item.key(), item.entry(), value, store));
    }
    ended = nextItem == items.size();
    if (ended) {
      piece.write(']');
      piece.writeBytes(JsonText.objectSuffix(json -> KeyListResponse.writeEnd(json, page)));
    }
    return piece.toByteArray();
  }
}
