package io.quorate.http.keys.list;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Counts the keys and groups of a listing. It reads one page in each turn of the connection's event
 * loop, so a large count delays other requests no longer than a listing does.
 */
final class KeyCount {
  private final Exchange exchange;
  private final KeyListResponse.Pages pages;
  private long count;

  /** That of the first page, which all later ones also reflect. */
  private @Nullable Revision revision;

  KeyCount(Exchange exchange, KeyListResponse.Pages pages) {
    this.exchange = exchange;
    this.pages = pages;
  }

  /** Adds this page and all later ones, and responds. */
  void add(KeyListRequest request) {
    pages.read(request, page -> add(request, page));
  }

  private void add(KeyListRequest request, KeyPage page) {
    count += page.items().size();
    Revision first = revision == null ? page.revision() : revision;
    revision = first;
    Key next = page.next();
    if (next == null) {
      exchange.respond(
          Response.json(
              JsonText.object(
                  json -> {
                    json.writeNumberField("count", count);
                    json.writeStringField("revision", first.toString());
                  })));
      return;
    }
    CompletableFuture<KeyListRequest> turn = new CompletableFuture<>();
    AsyncResponse.then(exchange, turn, this::add);
    // Unlike a queued task, a scheduled one runs only after the loop has served its connections.

    exchange
        .loop()
        .schedule(() -> turn.complete(request.continuedAfter(next)), 0, TimeUnit.NANOSECONDS);
    exchange.whenDropped(() -> turn.cancel(false));
  }
}
