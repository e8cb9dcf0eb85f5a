package io.quorate.http.keys.read;

import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.Replica;
import org.jspecify.annotations.Nullable;

/** A local GET or HEAD of a key on a follower, which serves it once it has caught up. */
public final class FollowerRead implements Action {

  private final FollowerReplica follower;

  public FollowerRead(FollowerReplica follower) {
    this.follower = follower;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    ReadRequest read = parse(exchange, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      read.minVersion()
          .whenReached(
              exchange, follower, read.heapBytes(), () -> exchange.respond(read(exchange, read)));
    }
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    parse(exchange, errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private ReadRequest parse(Exchange exchange, ValidationErrors errors) {
    return ReadRequest.of(exchange, Consistency.LOCAL, follower.defaultTimeoutNanos(), errors);
  }

  private Response read(Exchange exchange, ReadRequest read) {
    Store store = follower.store();
    while (true) {
      // The generation reveals a snapshot that both began and ended between the two checks.
      long generation = store.generation();
      boolean wasCaughtUp = follower.isCaughtUp();
      @Nullable Entry newest = store.newest(read.key());
      if (!wasCaughtUp || !follower.isCaughtUp()) {
        return notCaughtUp(follower).toResponse();
      }
      if (store.generation() == generation) {
        return KeyResponses.of(exchange, read, newest, store);
      }
    }
  }

  public static Problem notCaughtUp(Replica replica) {
    return replica instanceof FollowerReplica follower && follower.isRemoved()
        ? Problem.of(ErrorCode.REMOVED, "this node was removed from its cluster")
        : Problem.of(
            ErrorCode.NOT_LEVEL,
            "this follower has not caught up with its leader since its start or its last full resync");
  }
}
