package io.quorate.http.keys.list;

import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.read.FollowerRead;
import io.quorate.http.keys.read.MinVersion;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.FollowerReplica;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A local GET or HEAD of a page of keys on a follower, which serves it once it has caught up. */
public final class FollowerKeyList implements Action {

  private final FollowerReplica follower;

  public FollowerKeyList(FollowerReplica follower) {
    this.follower = follower;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    KeyListRequest read = KeyListRequest.of(exchange.request().query(), Consistency.LOCAL, errors);
    MinVersion minVersion =
        MinVersion.ofListing(exchange.request().query(), follower.defaultTimeoutNanos(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      KeyListResponse.Pages pages =
          (request, use) ->
              ListingTurns.read(exchange, request, () -> read(exchange, request, use));
      minVersion.whenReached(
          exchange,
          follower,
          read.range().heapBytes(),
          () -> KeyListResponse.respond(exchange, read, pages, follower.store()));
    }
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    KeyListRequest.of(exchange.request().query(), Consistency.LOCAL, errors);
    MinVersion.ofListing(exchange.request().query(), follower.defaultTimeoutNanos(), errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private void read(Exchange exchange, KeyListRequest read, Consumer<KeyPage> use) {
    if (requireCaughtUp(exchange)) {
      KeyListResponse.read(
          exchange,
          follower,
          read,
          page -> {
            // Checked again: keys may be missing if a snapshot began to arrive meanwhile.
            if (requireCaughtUp(exchange)) {
              use.accept(page);
            }
          });
    }
  }

  private boolean requireCaughtUp(Exchange exchange) {
    boolean caughtUp = follower.isCaughtUp();
    if (!caughtUp) {
      exchange.refuse(FollowerRead.notCaughtUp(follower));
    }
    return caughtUp;
  }
}
