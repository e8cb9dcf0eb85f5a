package io.quorate.http.keys.batch;

import io.quorate.core.kv.Change;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.SampledExchange;
import io.quorate.http.exchange.UnusedOptions;
import io.quorate.http.keys.condition.UnsupportedConditions;
import io.quorate.http.keys.write.WriteOptions;
import io.quorate.http.keys.write.WriteResponder;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** POST of a list of independent writes on the leader. */
public final class ListWrite implements Action {

  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final int maxValueBytes;
  private final @Nullable Action redispatch;

  /** Takes the same arguments as {@link BatchWrite}. */
  public ListWrite(
      LeaderReplica leader, HttpCounts counts, int maxValueBytes, @Nullable Action redispatch) {
    this.leader = leader;
    this.counts = counts;
    this.maxValueBytes = maxValueBytes;
    this.redispatch = redispatch;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    WriteOptions options = parseHead(exchange, errors);
    List<Change> items =
        errors.any() ? List.of() : BatchParser.readList(exchange.body(), maxValueBytes, errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    exchange.countAs(items.size());
    if (exchange instanceof SampledExchange sampled) {
      sampled.countItems(items);
    }
    long now = exchange.startNanos(System.nanoTime());
    WriteResponder.ResponseFormat format =
        options.responses(new ListResponses(exchange, items.size()));
    var responder = new WriteResponder(exchange, leader.store(), format, counts, now, redispatch);
    leader.write(options.list(items, exchange.request().login(), now, responder));
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    parseHead(exchange, errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private WriteOptions parseHead(Exchange exchange, ValidationErrors errors) {
    UnusedOptions.refuse(
        exchange,
        "a ttl is a field of each item, and a lease, condition or wait needs a single write or a batch",
        errors);
    UnsupportedConditions.refuseAll(exchange, "use a single write or a batch", errors);
    return WriteOptions.of(exchange, leader, errors);
  }
}
