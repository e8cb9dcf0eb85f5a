package io.quorate.http.keys.write;

import io.quorate.access.Login;
import io.quorate.cluster.Settings;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteLists;
import io.quorate.core.kv.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.QuorumRange;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The options of a write, apart from the changes themselves.
 *
 * @param required the write quorum
 * @param zones in how many zones the write must be persisted
 * @param skipsLog whether the request itself says {@code w=0}, and requests no second zone
 * @param timeoutNanos how long the client waits for the quorum
 * @param idempotencyKey empty if there is none
 * @param badQuorum why {@code w} or {@code zones} is invalid, if the request has an idempotency
 *     key. The quorum may have been valid for the original request, before a node was removed
 * @param majorityOf the leader's quorums if the request says {@code w=majority}; else null
 */
public record WriteOptions(
    int required,
    int zones,
    boolean skipsLog,
    long timeoutNanos,
    Optional<IdempotencyKey> idempotencyKey,
    @Nullable String badQuorum,
    @Nullable QuorumRange majorityOf) {

  /** No cluster has this quorum, so the leader accepts the write only as a retry. */
  static final int IMPOSSIBLE = -1;

  public static WriteOptions of(Exchange exchange, LeaderReplica leader, ValidationErrors errors) {
    Settings settings = leader.settings();
    Query query = exchange.request().query();
    QuorumRange range = QuorumRange.of(leader.followers(), leader.fixedMinimum());
    Optional<IdempotencyKey> key = IdempotencyKey.of(exchange, errors);
    ValidationErrors quorumErrors = key.isPresent() ? new ValidationErrors() : errors;
    String quorum = query.parameter(QueryParameter.W, quorumErrors);
    int required = Parameters.quorum(quorum, range, settings.writeQuorum(), quorumErrors);
    boolean namesZones = query.has(QueryParameter.ZONES);
    boolean explicitZero = required == 0 && Parameters.number(quorum) == 0;
    int defaultZones = explicitZero ? 1 : settings.zones().writeZones();
    int zones =
        namesZones ? Parameters.zones(query, leader.possibleZones(), quorumErrors) : defaultZones;
    boolean skipsLog = explicitZero && zones == 1;
    if (zones > 1 && required == 0) {
      // Another zone takes a follower, and elections preserve only writes with a quorum.
      required = Math.min(Math.max(1, leader.fixedMinimum()), leader.followers());
    }
    long timeoutNanos = Parameters.timeoutNanos(query, settings.writeTimeoutNanos(), errors);
    QuorumRange majorityOf = quorum.equals(Parameters.MAJORITY) ? range : null;
    return key.isPresent() && quorumErrors.any()
        ? new WriteOptions(IMPOSSIBLE, zones, false, timeoutNanos, key, quorumErrors.detail(), null)
        : new WriteOptions(required, zones, skipsLog, timeoutNanos, key, null, majorityOf);
  }

  /**
   * Wraps a response format so that the rejection of a {@link #badQuorum} is a 400, and a failure
   * of {@code w=majority} explains that quorum.
   */
  public WriteResponder.ResponseFormat responses(WriteResponder.ResponseFormat delegate) {
    String detail = badQuorum;
    if (detail == null) {
      return majorityOf == null ? delegate : new MajorityAdvice(delegate, majorityOf);
    }
    return delegate.replacing(Refusal.Kind.IMPOSSIBLE_QUORUM, () -> Problem.badRequest(detail));
  }

  /**
   * Builds the write request for these changes, with its timeout starting at {@code startNanos}.
   */
  public WriteRequest request(List<Change> changes, long startNanos, Waiter waiter) {
    return new WriteRequest(
        KeptLifetime.requiringKeys(changes),
        IdempotencyKey.withDigest(idempotencyKey, changes),
        required,
        skipsLog,
        startNanos + timeoutNanos,
        waiter,
        zones,
        null);
  }

  /**
   * As {@link #request}, for the items of a list. An item outside the sender's prefix is skipped,
   * so that it does not make the others fail.
   */
  public WriteRequest list(List<Change> items, Login sender, long startNanos, Waiter waiter) {
    List<Change> permitted = items;
    if (sender.isRestrictedToPrefix()) {
      permitted =
          items.stream()
              .map(item -> sender.covers(item.key()) ? item : WriteLists.NOTHING)
              .toList();
    }
    WriteRequest.Idempotency ofBatch = IdempotencyKey.withDigest(idempotencyKey, permitted);
    return new WriteRequest(
            KeptLifetime.requiringKeys(permitted),
            ofBatch == null ? null : ofBatch.ofList(items, sender.prefix()),
            required,
            skipsLog,
            startNanos + timeoutNanos,
            waiter,
            zones,
            null)
        .asList();
  }
}
