package io.quorate.http.admin;

import io.quorate.events.AdminOperation;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.concurrent.TimeUnit;

/** Transfers leadership to a follower. */
public final class SwitchoverAction implements Action {

  /** Default timeout of a switchover. */
  private static final long DEFAULT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final LeaderReplica leader;

  public SwitchoverAction(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    String to = exchange.request().query().parameter(QueryParameter.TO, errors);
    if (to.isEmpty()) {
      errors.badRequest("to is missing; it takes the id or the URL of a follower");
    }
    long timeoutNanos =
        Parameters.timeoutNanos(exchange.request().query(), DEFAULT_TIMEOUT_NANOS, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      AdminAct act =
          AdminAct.start(
              leader.node(), exchange, AdminOperation.SWITCHOVER, "switch over to " + to);
      AsyncResponse.respond(
          exchange,
          act.endWith(leader.switchOver(to, timeoutNanos)),
          result -> ClusterChangeResponses.of(exchange, result, "to", to));
    }
  }
}
