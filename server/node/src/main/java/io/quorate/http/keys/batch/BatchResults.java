package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Results;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.http.exchange.PacedBody;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.keys.read.KeyResponses;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.JsonValueEncoder;
import io.quorate.http.text.LargeJsonObject;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Encodes the response to a batch with {@code results}, in pieces if the values are large. */
final class BatchResults implements Iterator<byte[]> {

  /** About the memory of a result, besides its key and value. */
  private static final long ITEM_OVERHEAD_BYTES = 150;

  private static final byte[] BEGIN = ",\"results\":[".getBytes(StandardCharsets.US_ASCII);

  private final byte[] head;
  private final List<BatchResponses.Item> items;
  private final Iterator<Results.Found> found;
  private final Iterator<Long> sums;
  private final Store store;

  /** The revision before that of the next item that writes. */
  private Revision revision;

  private int nextItem;

  /** The rest of a large item. */
  private Iterator<byte[]> large = Collections.emptyIterator();

  private boolean ended;

  private BatchResults(
      byte[] head, List<BatchResponses.Item> items, Results results, Revision before, Store store) {
    this.head = head;
    this.items = items;
    this.found = results.found().iterator();
    this.sums = results.sums().iterator();
    this.revision = before;
    this.store = store;
  }

  /**
   * Returns the response, without an entity tag.
   *
   * @param head a JSON object with the other fields
   * @param before the revision before that of the first item that writes
   * @param turns the queue in which the pieces of a large response are encoded
   */
  static Response response(
      byte[] head,
      List<BatchResponses.Item> items,
      Results results,
      Revision before,
      Store store,
      TurnQueue turns) {
    long retainedBytes = head.length + results.valueBytes();
    for (BatchResponses.Item item : items) {
      retainedBytes += ITEM_OVERHEAD_BYTES + item.key().bytes().length;
    }
    var pieces = new BatchResults(head, items, results, before, store);
    return retainedBytes > KeyResponses.MAX_UNSTREAMED_BYTES
        ? Response.ofParts(Response.JSON, new PacedBody(turns, pieces, retainedBytes))
        : Response.json(pieces.encode(Integer.MAX_VALUE));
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
    return large.hasNext() ? large.next() : encode(KeyResponses.PIECE_BYTES);
  }

  private byte[] encode(int pieceBytes) {
    var piece = new ByteArrayOutputStream(2 * head.length);
    if (nextItem == 0) {
      piece.write(head, 0, head.length - 1);
      piece.writeBytes(BEGIN);
    }
    while (nextItem < items.size()) {
      if (nextItem > 0) {
        piece.write(',');
      }
      BatchResponses.Item item = items.get(nextItem++);
      piece.writeBytes(item.kind() == BatchResponses.Kind.QUERY ? query(item.key()) : write(item));
      if (large.hasNext() || piece.size() >= pieceBytes) {
        return piece.toByteArray();
      }
    }
    ended = true;
    piece.write(']');
    piece.write('}');
    return piece.toByteArray();
  }

  private byte[] write(BatchResponses.Item item) {
    revision = new Revision(revision.epoch(), revision.version() + 1);
    return JsonText.object(
        json -> {
          identify(json, item.key(), item.kind() == BatchResponses.Kind.DELETE ? null : revision);
          if (item.kind() == BatchResponses.Kind.ADD) {
            long sum = sums.next();
            json.writeNumberField("sum", sum);
            json.writeStringField("value", Long.toString(sum));
          }
        });
  }

  /** The result of a check or get, or the first piece of a {@link #large} one. */
  private byte[] query(Key key) {
    if (!found.hasNext()) {
      return JsonText.object(
          json -> {
            identify(json, key, null);
            json.writeBooleanField("unknown", true);
          });
    }
    Results.Found result = found.next();
    Entry entry = result.entry();
    if (entry == null) {
      return JsonText.object(json -> identify(json, key, result.revision()));
    }
    byte[] value = Objects.requireNonNull(entry.value());
    if (value.length > KeyResponses.MAX_UNSTREAMED_BYTES) {
      large =
          new LargeJsonObject(
              JsonText.objectPrefix(json -> identify(json, key, null)),
              new JsonValueEncoder(value, KeyResponses.PIECE_BYTES),
              JsonText.objectSuffix(json -> describe(json, entry)));
      return large.next();
    }
    return JsonText.object(
        json -> {
          identify(json, key, null);
          KeyResponses.value(json, value);
          describe(json, entry);
        });
  }

  private static void identify(JsonGenerator json, Key key, @Nullable Revision revision)
      throws IOException {
    json.writeStringField("key", key.toString());
    if (revision != null) {
      json.writeStringField("revision", revision.toString());
    }
  }

  private void describe(JsonGenerator json, Entry entry) throws IOException {
    json.writeStringField("revision", entry.revision().toString());
    KeyResponses.writeLifetime(json, entry, store);
  }
}
