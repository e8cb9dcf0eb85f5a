package io.quorate.http.admin;

import io.quorate.events.AdminOperation;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Replica;
import java.util.concurrent.TimeUnit;

/** Makes this node the leader. */
public final class PromoteAction implements Action {

  /** Default timeout of a promotion. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(30);

  private final Replica replica;

  public PromoteAction(Replica replica) {
    this.replica = replica;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    boolean force = Parameters.flag(exchange.request().query(), QueryParameter.FORCE, errors);
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.request().query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AdminAct act =
          AdminAct.start(
              replica.node(),
              exchange,
              AdminOperation.PROMOTION,
              force ? "promote by force" : "promote");
      AsyncResponse.respond(
          exchange,
          act.endWith(replica.node().promote(force, timeoutNanos)),
          result -> ClusterChangeResponses.of(exchange, result));
    }
  }
}
