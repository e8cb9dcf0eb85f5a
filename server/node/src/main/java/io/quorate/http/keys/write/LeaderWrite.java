package io.quorate.http.keys.write;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.core.data.Key;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Operation;
import io.quorate.core.store.EntityTags;
import io.quorate.http.access.AccessControl;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.BodyRefusal;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.UnusedOptions;
import io.quorate.http.keys.condition.Conditions;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentEncoding;
import io.quorate.http.text.Query;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PUT, DELETE and PATCH of a key on the leader. PATCH renews the time to live. */
public final class LeaderWrite implements Action {

  /** The parsed head of a write. */
  private record WriteHead(
      Key key,
      Condition condition,
      long ttlMillis,
      long graceMillis,
      @Nullable Key lease,
      WriteOptions options) {}

  /** Other stores delete a whole folder with these, so their refusal names the right request. */
  private static final List<String> RECURSION_PARAMETERS = List.of("recurse", "recursive");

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
    this.defaultFormat = WriteResponses.ofKey(leader.store(), false, 0);
    this.weakTagFormat = WriteResponses.ofKey(leader.store(), true, 0);
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    WriteHead head = parseHead(exchange, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (!LeaseParameter.isCovered(exchange, head.lease())) {
      exchange.respond(AccessControl.outsidePrefix(exchange));
    } else {
      write(exchange, head);
    }
  }

  private void write(Exchange exchange, WriteHead head) {
    byte[] value = exchange.request().method().equals(HttpMethod.PUT) ? exchange.body() : null;
    boolean renewal = exchange.request().method().equals(HttpMethod.PATCH);
    Condition condition = head.condition();
    WriteResponder.ResponseFormat keyFormat = formatOf(head);
    if (renewal && condition.match() == null) {
      if (condition.isNone()) {
        keyFormat = WriteResponses.absentIsNotFound(keyFormat);
      }
      condition = new Condition(EntityTags.ANY, condition.noneMatch(), condition.value());
    }
    Change change =
        new Change(
            head.key(),
            value,
            condition,
            head.ttlMillis(),
            head.lease(),
            Operation.Basic.WRITE,
            head.graceMillis());
    long now = exchange.startNanos(System.nanoTime());
    WriteResponder.ResponseFormat format = head.options().responses(keyFormat);
    if (exchange.request().isWaitingWrite()) {
      WaitingRequest.submit(
          exchange, List.of(change), head.options(), format, leader, counts, redispatch);
      return;
    }
    WriteResponder responder =
        new WriteResponder(exchange, leader.store(), format, counts, now, redispatch);
    leader.write(head.options().request(List.of(change), now, responder));
  }

  private WriteResponder.ResponseFormat formatOf(WriteHead head) {
    boolean weak = head.condition().matchIsWeak();
    if (head.ttlMillis() == Change.KEEP_TTL && head.condition().isNone()) {
      return defaultFormat.replacing(Refusal.Kind.CONDITION_UNMET, KeptLifetime::nothingToKeep);
    }
    if (head.graceMillis() > 0) {
      return WriteResponses.ofKey(leader.store(), weak, head.graceMillis());
    }
    return weak ? weakTagFormat : defaultFormat;
  }

  @Override
  public @Nullable Response earlyRejection(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    parseHead(exchange, errors);
    return errors.any() ? exchange.refusal(errors) : null;
  }

  private WriteHead parseHead(Exchange exchange, ValidationErrors errors) {
    boolean put = exchange.request().method().equals(HttpMethod.PUT);
    String range = exchange.request().headers().get(HttpHeaderNames.CONTENT_RANGE);
    if (range != null && put) {
      errors.badRequest(
          "Content-Range: "
              + PercentEncoding.excerpt(range)
              + ": a PUT replaces the whole value, not a part");
    }
    Key key = exchange.request().key(errors);
    WriteOptions options = WriteOptions.of(exchange, leader, errors);
    Condition condition = Conditions.of(exchange, errors);
    Key lease = LeaseParameter.of(exchange, errors);
    long ttlMillis = Parameters.ttlMillis(exchange.request().query(), errors);
    long graceMillis = Parameters.graceMillis(exchange.request().query(), errors);
    LeaseParameter.validate(lease, key, ttlMillis, errors);
    if (exchange.request().method().equals(HttpMethod.DELETE)) {
      validateDelete(exchange.request().query(), ttlMillis, graceMillis, errors);
    } else if (!put && ttlMillis <= 0) {
      errors.badRequest(BodyRefusal.DETAIL);
    }
    GraceParameter.validate(graceMillis, ttlMillis, lease, errors);
    UnusedOptions.refuse(exchange, "", errors);
    return new WriteHead(key, condition, ttlMillis, graceMillis, lease, options);
  }

  private static void validateDelete(
      Query query, long ttlMillis, long graceMillis, ValidationErrors errors) {
    if (ttlMillis != 0) {
      errors.badRequest("a delete takes no ttl");
    } else if (graceMillis != 0) {
      errors.badRequest("a delete takes no grace");
    }
    for (String name : RECURSION_PARAMETERS) {
      if (query.hasUndeclared(name)) {
        errors.badRequest(
            name
                + ": this path deletes one key; to delete all keys with a prefix, send DELETE /v1/kv?prefix=");
      }
    }
  }
}
