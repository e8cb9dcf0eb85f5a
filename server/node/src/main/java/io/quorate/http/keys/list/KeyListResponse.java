package io.quorate.http.keys.list;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.Store;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.read.FollowerRead;
import io.quorate.http.keys.read.KeyResponses;
import io.quorate.http.text.JsonText;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** A page of keys as JSON. */
final class KeyListResponse {

  /** Reads the pages of one request, as the node's role demands. */
  interface Pages {
    /** Passes the page to {@code use}, or else refuses the request. */
    void read(KeyListRequest request, Consumer<KeyPage> use);
  }

  private KeyListResponse() {}

  /** Responds with one page, or with the count of all. */
  static void respond(Exchange exchange, KeyListRequest request, Pages pages, Store store) {
    if (!exchange.loop().inEventLoop()) {
      // A wait for min_version ends on the node's loop, which must not scan for all who waited.
      exchange.loop().execute(() -> respond(exchange, request, pages, store));
    } else if (request.count()) {
      new KeyCount(exchange, pages).add(request);
    } else {
      pages.read(request, page -> exchange.respond(of(exchange, page, request, store)));
    }
  }

  /**
   * Reads the page and passes it to {@code respond}. If concurrent writes defeat the optimistic
   * read, the page is read on the event loop that owns the store.
   */
  static void read(
      Exchange exchange, Replica replica, KeyListRequest request, Consumer<KeyPage> respond) {
    KeyPage page = request.tryConsistentPage(replica.store());
    if (page != null) {
      respond.accept(page);
    } else {
      AsyncResponse.then(
          exchange,
          replica
              .node()
              .readOnEventLoop(
                  store ->
                      store.isPartial()
                          ? Optional.<KeyPage>empty()
                          : Optional.of(request.page(store)))
              .thenApplyAsync(Function.identity(), exchange.loop()),
          result ->
              result.ifPresentOrElse(
                  respond, () -> exchange.refuse(FollowerRead.notCaughtUp(replica))));
    }
  }

  private static Response of(Exchange exchange, KeyPage page, KeyListRequest request, Store store) {
    if (request.values()) {
      return ValuePageEncoder.response(page, store, exchange.turns().listings());
    }
    return Response.json(
        JsonText.object(
            json -> {
              json.writeArrayFieldStart("keys");
              for (KeyPage.Item item : page.ungrouped()) {
                json.writeStartObject();
                json.writeStringField("key", item.key().toString());
                if (request.metadata()) {
                  json.writeNumberField(
                      "size", Objects.requireNonNull(item.entry().value()).length);
                  KeyResponses.writeMetadata(json, item.entry(), store);
                } else {
                  json.writeNumberField("version", item.entry().version());
                  json.writeNumberField("epoch", item.entry().epoch());
                  KeyResponses.writeLease(json, item.entry().lease());
                }
                json.writeEndObject();
              }
              json.writeEndArray();
              writeEnd(json, page);
            }));
  }

  /** Writes the fields after the keys: the groups, and where the next page and a watch continue. */
  static void writeEnd(JsonGenerator json, KeyPage page) throws IOException {
    if (page.range().hasDelimiter()) {
      json.writeArrayFieldStart("prefixes");
      for (Key group : page.groups()) {
        json.writeString(group.toString());
      }
      json.writeEndArray();
    }
    Key next = page.next();
    json.writeStringField("next", next == null ? null : next.toString());
    json.writeStringField("revision", page.revision().toString());
  }
}
