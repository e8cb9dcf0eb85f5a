package io.quorate.http.usage;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.keys.read.FollowerRead;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * GET and HEAD of the keys and bytes in each folder, from this node's own data. The scan takes one
 * step in each turn of the connection's event loop.
 */
public final class UsageAction implements Action {

  /** Bounds the memory of all scans, and what they add to a turn of a loop. */
  public static final int MAX_CONCURRENT = 4;

  private static final int DEFAULT_LIMIT = 20;
  private static final int MAX_LIMIT = 1_000;
  private static final Key DEFAULT_DELIMITER = Key.of("/");

  private final Replica replica;
  private final Semaphore permits;

  public UsageAction(Replica replica, Semaphore permits) {
    this.replica = replica;
    this.permits = permits;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    UsageScan scan = parse(exchange.request().query(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (permits.tryAcquire()) {
      CompletableFuture<Response> result = new CompletableFuture<>();
      AsyncResponse.then(
          exchange,
          result.whenComplete((response, failure) -> permits.release()),
          exchange::respond);
      exchange.whenDropped(() -> result.cancel(false));
      step(exchange, scan, result);
    } else {
      exchange.refuse(
          Problem.of(
              ErrorCode.BUSY,
              "this node runs " + MAX_CONCURRENT + " scans already; retry, or use another node"));
    }
  }

  private UsageScan parse(Query query, ValidationErrors errors) {
    Key delimiter = Parameters.keyOrPrefix(query, QueryParameter.DELIMITER, errors);
    return new UsageScan(
        replica.store(),
        Parameters.keyOrPrefix(query, QueryParameter.PREFIX, errors),
        Parameters.keyOrPrefix(query, QueryParameter.AFTER, errors),
        delimiter.bytes().length == 0 ? DEFAULT_DELIMITER : delimiter,
        Parameters.limit(query, DEFAULT_LIMIT, MAX_LIMIT, errors));
  }

  private void step(Exchange exchange, UsageScan scan, CompletableFuture<Response> result) {
    if (result.isCancelled()) {
      return;
    }
    try {
      boolean more = scan.step();
      // Checked after reading: keys may be missing if a snapshot began to arrive meanwhile.
      Problem incomplete = incompleteData();
      if (incomplete != null) {
        result.complete(exchange.refusal(incomplete));
      } else if (more) {
        // Unlike a queued task, a scheduled one runs only after the loop has served its
        // connections.
        exchange.loop().schedule(() -> step(exchange, scan, result), 0, TimeUnit.NANOSECONDS);
      } else {
        result.complete(Response.json(JsonText.object(json -> write(json, scan))));
      }
    } catch (RuntimeException failure) {
      result.completeExceptionally(failure);
    }
  }

  private void write(JsonGenerator json, UsageScan scan) throws IOException {
    scan.write(json);
    json.writeBooleanField("may_be_behind", mayBeBehind());
  }

  /** A node that is cut off keeps its data, while the cluster may go on writing. */
  private boolean mayBeBehind() {
    if (replica instanceof LeaderReplica leader) {
      return !leader.confirmedReadState().isServing();
    }
    return replica.node().isLeaderlessWithData();
  }

  private @Nullable Problem incompleteData() {
    if (replica instanceof FollowerReplica follower) {
      return follower.isCaughtUp() ? null : FollowerRead.notCaughtUp(follower);
    }
    return replica.store().isPartial()
        ? Problem.of(
            ErrorCode.NOT_LEVEL, "this node is receiving a snapshot; retry, or use another node")
        : null;
  }
}
