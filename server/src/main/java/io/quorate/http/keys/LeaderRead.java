package io.quorate.http.keys;

import io.quorate.core.data.Key;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.Optional;

/** GET and HEAD of a key on the leader, read without leaving the connection's event loop. */
public final class LeaderRead implements Action {

  private final LeaderReplica leader;

  public LeaderRead(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    ReadRequest read =
        ReadRequest.of(exchange, Consistency.CONFIRMED, leader.defaultTimeoutNanos(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else if (leader.isBetweenLeaders()) {
      whenServing(exchange, leader, () -> read(exchange, read));
    } else {
      read(exchange, read);
    }
  }

  private void read(Exchange exchange, ReadRequest read) {
    MinVersion.respondWhenReached(exchange, leader, read, () -> readAndCheck(exchange, read));
  }

  /** Defers a read until a leader is serving, during an election or just after this node won it. */
  static void whenServing(Exchange exchange, LeaderReplica leader, Runnable reading) {
    long timeoutNanos =
        Parameters.timeoutNanos(
            exchange.query(), leader.defaultTimeoutNanos(), new ValidationErrors());
    exchange.markWaitStart(System.nanoTime());
    AsyncResponse.then(
        exchange,
        leader
            .node()
            .leaderSearch()
            .await(timeoutNanos)
            .thenApplyAsync(Optional::isPresent, exchange.loop()),
        found -> reading.run());
  }

  private Response readAndCheck(Exchange exchange, ReadRequest read) {
    Key key = read.key();
    boolean local = read.consistency() == Consistency.LOCAL;
    Entry entry = local ? leader.store().newest(key) : leader.store().confirmed(key);
    // Read first, then check. If this node leads and its lease holds now, both were so when the
    // value was read. No other leader can have confirmed a newer value by then, so the read is
    // linearizable. In the other order, the lease could expire after the check, and another leader
    // confirm a write before the value is read.
    ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
    return serving.isServing()
        ? KeyResponses.of(exchange, read, entry, leader.store())
        : refused(serving);
  }

  /** Returns the 503 for a read that this serving state does not allow. */
  static Response refused(ServingState serving) {
    return Problem.unavailable(serving.describe())
        .countedAs(
            serving == ServingState.Basic.LEASE_EXPIRED
                ? RequestOutcome.NO_LEASE
                : RequestOutcome.NOT_LEADING)
        .toResponse();
  }
}
