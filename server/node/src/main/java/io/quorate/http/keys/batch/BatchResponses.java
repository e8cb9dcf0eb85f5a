package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Results;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.store.Store;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.keys.write.WriteResponder;
import io.quorate.http.keys.write.WriteResponses;
import io.quorate.http.text.JsonText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Formats the responses to a batch. */
final class BatchResponses implements WriteResponder.ResponseFormat {

  private static final byte[] NO_WRITES = "{\"writes\":[]}".getBytes(StandardCharsets.US_ASCII);

  enum Kind {
    PUT,
    DELETE,
    ADD,
    QUERY
  }

  /**
   * An item without its value, which an unread response must not retain.
   *
   * @param weak whether {@code if_match} has weak tags
   */
  record Item(Key key, Kind kind, boolean weak) {}

  /** An item in its list, and the objects around its key. */
  private static final long ITEM_BYTES = 70;

  private final List<Item> items;
  private final Store store;
  private final TurnQueue turns;
  private int writes;
  private boolean hasResults;
  private long heapBytes;

  BatchResponses(List<Change> changes, Store store, TurnQueue turns) {
    this.items = new ArrayList<>(changes.size());
    this.store = store;
    this.turns = turns;
    for (Change change : changes) {
      items.add(new Item(change.key(), kindOf(change), change.condition().matchIsWeak()));
      writes += change.writes() ? 1 : 0;
      hasResults |= change.hasResult();
      heapBytes += ITEM_BYTES + change.key().bytes().length;
    }
  }

  private static Kind kindOf(Change change) {
    return switch (change.kind()) {
      case WRITE -> change.value() == null ? Kind.DELETE : Kind.PUT;
      case ADD -> Kind.ADD;
      case CHECK, GET -> Kind.QUERY;
      case UPDATE, DEPEND, REQUIRE_LEASE ->
          throw new IllegalArgumentException("no client sends " + change.kind());
    };
  }

  @Override
  public long formatBytes() {
    return heapBytes;
  }

  boolean isReadOnly() {
    return writes == 0;
  }

  /** Returns the response to a batch that only reads. */
  Response read(Results results, @Nullable Revision absentAt) {
    byte[] head =
        absentAt == null
            ? NO_WRITES
            : JsonText.object(
                json -> {
                  json.writeArrayFieldStart("writes");
                  json.writeEndArray();
                  json.writeStringField("revision", absentAt.toString());
                });
    return BatchResults.response(head, items, results, Revision.NONE, store, turns);
  }

  /**
   * Derives the versions from the last one, which may be all that the leader knows of a replayed
   * write.
   */
  @Override
  public Response confirmed(WriteResult write) {
    var before = new Revision(write.revision().epoch(), write.revision().version() - writes);
    byte[] head =
        JsonText.object(
            json -> {
              json.writeNumberField("epoch", write.revision().epoch());
              json.writeNumberField("version", write.revision().version());
              json.writeNumberField("acks", write.acknowledgements());
              json.writeNumberField("required", write.writeQuorum());
              json.writeArrayFieldStart("writes");
              listWrites(json, before.version());
              json.writeEndArray();
            });
    return hasResults
        ? BatchResults.response(head, items, write.results(), before, store, turns)
            .of(write.revision())
        : WriteResponses.confirmed(write, head);
  }

  private void listWrites(JsonGenerator json, long versionBefore) throws IOException {
    long version = versionBefore;
    for (Item item : items) {
      if (item.kind() != Kind.QUERY) {
        json.writeStartObject();
        json.writeStringField("key", item.key().toString());
        json.writeNumberField("version", ++version);
        json.writeEndObject();
      }
    }
  }

  @Override
  public Problem refused(Refusal refusal, Exchange exchange) {
    int number = refusal.changeNumber();
    return number == 0
        ? WriteResponses.refused(refusal, exchange, false)
        : WriteResponses.refused(refusal, exchange, items.get(number - 1).weak())
            .number("item", number);
  }
}
