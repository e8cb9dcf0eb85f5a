package io.quorate.http.keys;

import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.FollowerReplica;

/** GET and HEAD of a page of keys on a follower that has caught up. */
public final class FollowerKeyList implements Action {

  private final FollowerReplica follower;
  private final Action toLeader;

  public FollowerKeyList(FollowerReplica follower, Action toLeader) {
    this.follower = follower;
    this.toLeader = toLeader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    KeyListRequest read = KeyListRequest.of(exchange.query(), Consistency.LOCAL, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (read.consistency() == Consistency.CONFIRMED) {
      toLeader.handle(exchange);
    } else if (!follower.isCaughtUp()) {
      exchange.refuse(FollowerRead.notCaughtUp(follower));
    } else {
      KeyListResponse.read(
          exchange, follower, read, page -> exchange.respond(toResponse(page, read)));
    }
  }

  private Response toResponse(KeyPage page, KeyListRequest read) {
    // Checked again: keys may be missing if a snapshot began to arrive meanwhile.
    return follower.isCaughtUp()
        ? KeyListResponse.of(page, read, follower.store())
        : FollowerRead.notCaughtUp(follower).toResponse();
  }
}
