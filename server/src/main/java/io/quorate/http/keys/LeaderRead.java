package io.quorate.http.keys;

import io.quorate.core.data.Key;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.RequestOutcome;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.Optional;
import java.util.function.Function;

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
    MinVersion.whenReached(exchange, leader, read, () -> readAndCheck(exchange, read, false));
  }

  /** Defers a read until a leader is serving, during an election or just after this node won it. */
  static void whenServing(Exchange exchange, LeaderReplica leader, Runnable reading) {
    long timeoutNanos = deadlineNanos(exchange, leader) - System.nanoTime();
    AsyncResponse.then(
        exchange,
        leader
            .node()
            .leaderSearch()
            .await(timeoutNanos)
            .thenApplyAsync(Optional::isPresent, exchange.loop()),
        found -> reading.run());
  }

  /** When a read that has to wait gives up. Its timeout begins with its first wait. */
  private static long deadlineNanos(Exchange exchange, LeaderReplica leader) {
    long startNanos = exchange.startNanos(System.nanoTime());
    exchange.markWaitStart(startNanos);
    return startNanos
        + Parameters.timeoutNanos(
            exchange.query(), leader.defaultTimeoutNanos(), new ValidationErrors());
  }

  /**
   * Refuses a read that this serving state does not allow, or repeats it if an expired lease is
   * renewed in time.
   */
  static void refuseOrRepeat(
      Exchange exchange, LeaderReplica leader, ServingState serving, Runnable reading) {
    if (serving != ServingState.Basic.LEASE_EXPIRED) {
      exchange.refuse(refused(serving));
      return;
    }
    AsyncResponse.then(
        exchange,
        leader
            .awaitLease(deadlineNanos(exchange, leader))
            .thenApplyAsync(Function.identity(), exchange.loop()),
        renewed -> {
          if (renewed) {
            reading.run();
          } else {
            exchange.refuse(refused(serving));
          }
        });
  }

  /**
   * @param afterExpiry whether this read has already waited for the delete of an expired value
   */
  private void readAndCheck(Exchange exchange, ReadRequest read, boolean afterExpiry) {
    Key key = read.key();
    boolean local = read.consistency() == Consistency.LOCAL;
    Entry entry = local ? leader.store().newest(key) : leader.store().confirmed(key);
    // Read first, then check. If this node leads and its lease holds now, both were so when the
    // value was read. No other leader can have confirmed a newer value by then, so the read is
    // linearizable. In the other order, the lease could expire after the check, and another leader
    // confirm a write before the value is read.
    ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
    if (!serving.isServing()) {
      refuseOrRepeat(exchange, leader, serving, () -> readAndCheck(exchange, read, afterExpiry));
    } else if (local || entry == null || !leader.hasExpired(entry)) {
      exchange.respond(KeyResponses.of(exchange, read, entry, leader.store()));
    } else if (afterExpiry) {
      exchange.respond(KeyResponses.of(exchange, read, null, leader.store()));
    } else {
      // Once the delete is confirmed, no later leader shows the value again, even if its clock is
      // slightly behind.
      AsyncResponse.then(
          exchange,
          leader.deleteIfExpired(key, deadlineNanos(exchange, leader)),
          done -> exchange.loop().execute(() -> readAndCheck(exchange, read, true)));
    }
  }

  /** Returns the 503 for a read that this serving state does not allow. */
  private static Problem refused(ServingState serving) {
    return Problem.unavailable(serving.describe())
        .countedAs(
            serving == ServingState.Basic.LEASE_EXPIRED
                ? RequestOutcome.NO_LEASE
                : RequestOutcome.NOT_LEADING);
  }
}
