package io.quorate.http.events;

import io.quorate.access.Login;
import io.quorate.access.Role;
import io.quorate.audit.WriteAudit;
import io.quorate.events.NodeHistory;
import io.quorate.events.RecordedEvent;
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
    EventsRequest request = EventsRequest.of(exchange.query(), errors);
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
            .history(request.keys() == null ? request.historyMillis() : 0)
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
    return exchange.login().covers(keys.text()) ? null : AccessControl.outsidePrefix(exchange);
  }

  private void gather(Exchange exchange, EventsRequest request, NodeHistory own, long fromMillis) {
    Login viewer = exchange.login();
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
    if (keys == null) {
      return new NodePart(report, own, null);
    }
    // One more than the limit shows whether the response is truncated.
    List<RecordedEvent> writes =
        audit.recent(keys::contains, request.limit() + 1).stream()
            .map(write -> WriteEvents.of(write, own.node(), viewer))
            .toList();
    return new NodePart(
        report,
        new NodeHistory(own.node(), own.startedMillis(), writes, List.of(), List.of()),
        new NodePart.Audit(audit.covers(keys.text()), audit.forgotten()));
  }
}
