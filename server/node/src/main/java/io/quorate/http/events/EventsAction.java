package io.quorate.http.events;

import io.quorate.access.Login;
import io.quorate.access.Role;
import io.quorate.audit.WriteAudit;
import io.quorate.events.NodeHistory;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Response;
import io.quorate.http.gather.Gatherer;
import io.quorate.http.gather.MemberReport;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** GET and HEAD of the recent events of all members, or of their audited writes of some keys. */
public final class EventsAction implements Action {

  private final Replica replica;
  private final Gatherer gatherer;
  private final WriteAudit audit;

  public EventsAction(Replica replica, Gatherer gatherer, WriteAudit audit) {
    this.replica = replica;
    this.gatherer = gatherer;
    this.audit = audit;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    EventsRequest request = EventsRequest.of(exchange.request().query(), errors);
    Response refusal =
        errors.any() ? exchange.refusal(errors) : checkAccess(exchange, request.keys());
    if (refusal != null) {
      exchange.respond(refusal);
      return;
    }
    long fromMillis = System.currentTimeMillis() - request.windowMillis();
    AsyncResponse.then(
        exchange,
        replica
            .node()
            .history(request.ownHistoryMillis())
            .thenApplyAsync(Function.identity(), exchange.loop()),
        own -> gather(exchange, request, own, fromMillis));
  }

  /** The route's own permission covers only the events that contain no keys. */
  private static @Nullable Response checkAccess(Exchange exchange, @Nullable AuditedKeys keys) {
    if (keys == null) {
      return null;
    }
    Response missingRole = AccessControl.missingRole(exchange, Role.READ);
    if (missingRole != null) {
      return missingRole;
    }
    return exchange.request().login().covers(keys.text())
        ? null
        : AccessControl.outsidePrefix(exchange);
  }

  private void gather(Exchange exchange, EventsRequest request, NodeHistory own, long fromMillis) {
    Login viewer = exchange.request().login();
    gatherer.gather(
        exchange,
        replica.node(),
        request.memberTarget(),
        reports -> {
          List<NodePart> parts = new ArrayList<>();
          for (MemberReport report : reports) {
            parts.add(
                report.member().self()
                    ? ownPart(report, own, request, viewer)
                    : NodePart.parse(report));
          }
          var response = new EventsResponse(request, viewer, fromMillis, parts);
          return Response.json(JsonText.object(response::write));
        });
  }

  private NodePart ownPart(
      MemberReport report, NodeHistory own, EventsRequest request, Login viewer) {
    AuditedKeys keys = request.keys();
    var part = new OwnPart(report, own, audit, viewer);
    return keys == null ? part.events() : part.writes(keys, request.limit());
  }
}
