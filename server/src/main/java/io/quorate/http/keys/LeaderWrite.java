package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.core.data.Key;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PUT and DELETE of a key on the leader. */
public final class LeaderWrite implements Action {

  /** The parsed head of a write. */
  private record WriteHead(Key key, Condition condition, long ttlMillis, WriteOptions options) {}

  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final @Nullable Action redispatch;
  private final WriteResponder.ResponseFormat defaultFormat;
  private final WriteResponder.ResponseFormat weakTagFormat;

  /**
   * @param redispatch dispatches a request again after a role change; null if clients are
   *     redirected
   */
  public LeaderWrite(LeaderReplica leader, HttpCounts counts, @Nullable Action redispatch) {
    this.leader = leader;
    this.counts = counts;
    this.redispatch = redispatch;
    this.defaultFormat = WriteResponses.ofKey(leader.store(), false);
    this.weakTagFormat = WriteResponses.ofKey(leader.store(), true);
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    WriteHead head = parseHead(exchange, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      write(exchange, head);
    }
  }

  private void write(Exchange exchange, WriteHead head) {
    boolean delete = exchange.method().equals(HttpMethod.DELETE);
    byte[] value = delete ? null : exchange.body();
    Change change = new Change(head.key(), value, head.condition(), head.ttlMillis());
    long now = exchange.startNanos(System.nanoTime());
    WriteResponder.ResponseFormat format =
        head.options().responses(head.condition().matchIsWeak() ? weakTagFormat : defaultFormat);
    WriteResponder responder = new WriteResponder(exchange, format, counts, now, redispatch);
    leader.write(head.options().request(List.of(change), now, responder));
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    parseHead(exchange, errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private WriteHead parseHead(Exchange exchange, ValidationErrors errors) {
    boolean put = exchange.method().equals(HttpMethod.PUT);
    String range = exchange.headers().get(HttpHeaderNames.CONTENT_RANGE);
    if (range != null && put) {
      errors.badRequest(
          "Content-Range: "
              + PercentEncoding.excerpt(range)
              + ": a PUT replaces the whole value, not a part");
    }
    Key key = exchange.key(errors);
    WriteOptions options = WriteOptions.of(exchange, leader, errors);
    Condition condition = Conditions.of(exchange, errors);
    long ttlMillis = Parameters.ttlMillis(exchange.query(), errors);
    if (ttlMillis > 0 && !put) {
      errors.badRequest("a delete takes no ttl");
    }
    return new WriteHead(key, condition, ttlMillis, options);
  }
}
