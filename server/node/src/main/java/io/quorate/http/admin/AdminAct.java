package io.quorate.http.admin;

import io.quorate.access.Client;
import io.quorate.events.AdminOperation;
import io.quorate.events.Detail;
import io.quorate.events.Event;
import io.quorate.events.EventKind;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.PercentEncoding;
import io.quorate.replication.api.ClusterChangeResult;
import io.quorate.replication.api.NodeServices;
import java.util.concurrent.CompletionStage;

/**
 * Records the start and the end of an administrative request as events, also if its client
 * disconnects. Their texts leave the client out, because not every viewer may see it.
 *
 * @param request such as "switch over to node-2"
 */
record AdminAct(NodeServices node, Client client, AdminOperation operation, String request) {

  /** Enough for two long URLs. */
  private static final int MAX_REQUEST_LENGTH = 300;

  static AdminAct start(
      NodeServices node, Exchange exchange, AdminOperation operation, String request) {
    String bounded =
        request.length() <= MAX_REQUEST_LENGTH ? request : PercentEncoding.excerpt(request);
    var act = new AdminAct(node, exchange.client(), operation, bounded);
    node.record(act.event(EventKind.ADMIN_STARTED, "started"));
    return act;
  }

  /** Ends the act with the result, and passes the result on. */
  CompletionStage<ClusterChangeResult> endWith(CompletionStage<ClusterChangeResult> change) {
    return change.whenComplete(
        (result, failure) -> {
          if (failure != null) {
            end(AdminOperation.Outcome.UNKNOWN, "the request has failed");
          } else if (result instanceof ClusterChangeResult.Refused refused) {
            end(AdminOperation.Outcome.REFUSED, refused.reason());
          } else if (result instanceof ClusterChangeResult.UnknownTarget unknown) {
            end(AdminOperation.Outcome.REFUSED, unknown.reason());
          } else if (result instanceof ClusterChangeResult.TimedOut timedOut) {
            end(AdminOperation.Outcome.UNKNOWN, timedOut.reason());
          } else {
            succeed();
          }
        });
  }

  void succeed() {
    end(AdminOperation.Outcome.DONE, "");
  }

  void end(AdminOperation.Outcome outcome, String reason) {
    String state =
        switch (outcome) {
          case DONE -> "done";
          case REFUSED -> "refused: " + reason;
          case UNKNOWN -> "outcome unknown: " + reason;
        };
    node.record(event(EventKind.ADMIN_ENDED, state).with(Detail.OUTCOME, outcome.label()));
  }

  private Event event(EventKind kind, String state) {
    return Event.of(kind, request + ": " + state)
        .with(Detail.OPERATION, operation.label())
        .with(Detail.REQUEST, request)
        .with(Detail.CLIENT, client);
  }
}
