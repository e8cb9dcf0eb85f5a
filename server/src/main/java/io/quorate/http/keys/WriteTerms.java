package io.quorate.http.keys;

import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Query;
import io.quorate.http.text.QuorumRange;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Settings;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What the head of a write asks for, apart from the changes themselves.
 *
 * @param required the quorum
 * @param timeoutNanos how long its client waits for the quorum
 * @param idempotencyKey empty where there is none
 * @param badQuorum why {@code w} is invalid, if the request has an idempotency key. It may have
 *     been valid for the first request, before a node was removed
 */
record WriteTerms(
    int required, long timeoutNanos, Optional<String> idempotencyKey, @Nullable String badQuorum) {

  /** No cluster has this quorum, so the leader accepts the write only as a repeat. */
  private static final int IMPOSSIBLE = -1;

  static WriteTerms of(Exchange exchange, LeaderReplica leader, Faults faults) {
    Settings settings = leader.settings();
    Query query = exchange.query();
    QuorumRange range = new QuorumRange(leader.followers(), leader.minWriteQuorum());
    Optional<String> key = IdempotencyKey.of(exchange, faults);
    Faults ofQuorum = key.isPresent() ? new Faults() : faults;
    int required = Parameters.quorum(query, range, settings.writeQuorum(), ofQuorum);
    long timeoutNanos = Parameters.timeoutNanos(query, settings.writeTimeoutNanos(), faults);
    return key.isPresent() && ofQuorum.any()
        ? new WriteTerms(IMPOSSIBLE, timeoutNanos, key, ofQuorum.detail())
        : new WriteTerms(required, timeoutNanos, key, null);
  }

  /** The same responses, except that the refusal of a {@link #badQuorum} is a 400. */
  WritingClient.Words responses(WritingClient.Words usual) {
    String detail = badQuorum;
    if (detail == null) {
      return usual;
    }
    return new WritingClient.Words() {
      @Override
      public byte[] confirmed(Write write) {
        return usual.confirmed(write);
      }

      @Override
      public Problem refused(Refusal refusal, Exchange exchange) {
        return refusal.kind() == Refusal.Kind.IMPOSSIBLE_QUORUM
            ? Problem.badRequest(detail)
            : usual.refused(refusal, exchange);
      }
    };
  }

  /** A write of these changes, taken up at this time. */
  WriteRequest request(List<Change> changes, long takenNanos, Waiter waiter) {
    return new WriteRequest(
        changes,
        IdempotencyKey.mark(idempotencyKey, changes),
        required,
        takenNanos + timeoutNanos,
        waiter);
  }
}
