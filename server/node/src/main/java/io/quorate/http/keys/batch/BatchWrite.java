package io.quorate.http.keys.batch;

import io.quorate.access.Role;
import io.quorate.core.kv.Change;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.SampledExchange;
import io.quorate.http.exchange.UnusedOptions;
import io.quorate.http.exchange.WaitBudget;
import io.quorate.http.keys.condition.UnsupportedConditions;
import io.quorate.http.keys.write.LeaseParameter;
import io.quorate.http.keys.write.WaitingRequest;
import io.quorate.http.keys.write.WriteOptions;
import io.quorate.http.keys.write.WriteResponder;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** POST of an atomic batch on the leader. */
public final class BatchWrite implements Action {

  private static final int SMALL_BODY_BYTES = 4 << 10;

  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final @Nullable Action redispatch;
  private final int maxValueBytes;

  /**
   * @param maxValueBytes maximum body size
   * @param redispatch dispatches a request again after a role change; null if clients are
   *     redirected
   */
  public BatchWrite(
      LeaderReplica leader, HttpCounts counts, int maxValueBytes, @Nullable Action redispatch) {
    this.leader = leader;
    this.counts = counts;
    this.redispatch = redispatch;
    this.maxValueBytes = maxValueBytes;
  }

  @Override
  public void handle(Exchange exchange) {
    if (exchange.body().length > SMALL_BODY_BYTES && !exchange.waits().admits(exchange)) {
      // A batch that only reads would be refused after it is parsed, and would waste its turn.
      exchange.refuse(WaitBudget.full());
      return;
    }
    ValidationErrors errors = new ValidationErrors();
    WriteOptions options = parseHead(exchange, errors);
    List<Change> changes =
        errors.any() ? List.of() : BatchParser.read(exchange.body(), maxValueBytes, errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    if (!changes.stream()
        .allMatch(
            change ->
                exchange.request().login().covers(change.key())
                    && LeaseParameter.isCovered(exchange, change.lease()))) {
      exchange.respond(AccessControl.outsidePrefix(exchange));
      return;
    }
    var responses =
        new BatchResponses(changes, leader.store(), exchange.turns().select(exchange).queue());
    if (responses.isReadOnly() && !exchange.request().isWaitingWrite()) {
      countItems(exchange, changes);
      new BatchRead(exchange, leader, changes, responses).start();
      return;
    }
    Response forbidden = AccessControl.missingRole(exchange, Role.WRITE);
    if (forbidden != null) {
      exchange.respond(forbidden);
      return;
    }
    countItems(exchange, changes);
    if (exchange.request().isWaitingWrite()) {
      WaitingRequest.submit(
          exchange, changes, options, options.responses(responses), leader, counts, redispatch);
      return;
    }
    long now = exchange.startNanos(System.nanoTime());
    WriteResponder responder =
        new WriteResponder(
            exchange, leader.store(), options.responses(responses), counts, now, redispatch);
    leader.write(options.request(changes, now, responder));
  }

  private static void countItems(Exchange exchange, List<Change> changes) {
    if (exchange instanceof SampledExchange sampled) {
      sampled.countItems(changes);
    }
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    parseHead(exchange, errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private WriteOptions parseHead(Exchange exchange, ValidationErrors errors) {
    UnusedOptions.refuse(
        exchange, "in a batch, a lifetime or condition is a field of each item", errors);
    UnsupportedConditions.refuseAll(
        exchange, "in a batch, use if_match, if_none_match and if_value of the items", errors);
    return WriteOptions.of(exchange, leader, errors);
  }
}
