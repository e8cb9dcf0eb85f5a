package io.quorate.http.keys.read;

import io.quorate.core.data.Key;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Presence;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** GET and HEAD of a key on the leader, read without leaving the connection's event loop. */
public final class LeaderRead implements Action {

  /** The cutoff of a read that has not waited for an expired value yet. */
  public static final long NO_CUTOFF = Long.MAX_VALUE;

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
      whenServing(exchange, leader, read.heapBytes(), () -> read(exchange, read));
    } else {
      read(exchange, read);
    }
  }

  private void read(Exchange exchange, ReadRequest read) {
    read.minVersion()
        .whenReached(
            exchange, leader, read.heapBytes(), () -> readAndCheck(exchange, read, NO_CUTOFF));
  }

  /**
   * Defers a read until a leader is serving, during an election or just after this node won it.
   *
   * @param parsedBytes the heap that {@code reading} retains beyond the exchange
   */
  public static void whenServing(
      Exchange exchange, LeaderReplica leader, long parsedBytes, Runnable reading) {
    long timeoutNanos = deadlineNanos(exchange, leader) - System.nanoTime();
    AsyncResponse.afterWait(
        exchange,
        parsedBytes,
        () ->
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
            exchange.request().query(), leader.defaultTimeoutNanos(), new ValidationErrors());
  }

  /**
   * Refuses a read that this serving state does not allow, or repeats it if an expired read lease
   * is renewed in time.
   */
  public static void refuseOrRepeat(
      Exchange exchange,
      LeaderReplica leader,
      ServingState serving,
      long parsedBytes,
      Runnable reading) {
    if (serving != ServingState.Basic.READ_LEASE_EXPIRED) {
      exchange.refuse(refused(serving));
      return;
    }
    AsyncResponse.then(
        exchange,
        leader
            .awaitReadLease(
                deadlineNanos(exchange, leader), exchange.request().heapBytes() + parsedBytes)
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
   * Repeats a read once the deletes or renewals of these expired values may be confirmed, or
   * refuses it after its timeout.
   */
  public static void awaitExpiry(
      Exchange exchange,
      LeaderReplica leader,
      List<Key> expired,
      long parsedBytes,
      Runnable reading) {
    if (!exchange.loop().inEventLoop()) {
      exchange.loop().execute(() -> awaitExpiry(exchange, leader, expired, parsedBytes, reading));
      return;
    }
    long nowNanos = System.nanoTime();
    long deadlineNanos = deadlineNanos(exchange, leader);
    if (deadlineNanos - nowNanos <= 0) {
      exchange.refuse(
          Problem.of(
              ErrorCode.EXPIRY_UNCONFIRMED,
              "a value has expired, but its delete or renewal was not confirmed in time; check the followers and the leader's disk, or read with consistency=local"));
      return;
    }
    AsyncResponse.afterWait(
        exchange,
        parsedBytes + (long) Integer.BYTES * expired.size(),
        () -> {
          CompletableFuture<Boolean> retry =
              leader
                  .deleteExpired(expired, deadlineNanos)
                  .thenApplyAsync(done -> true, exchange.loop())
                  .toCompletableFuture();
          exchange.whenDropped(() -> retry.cancel(false));
          return retry;
        },
        done -> reading.run());
  }

  /** Refuses the read unless the leader serves. Until it does, its store hides inherited values. */
  public static boolean requireServing(Exchange exchange, LeaderReplica leader) {
    ServingState serving = leader.servingState();
    if (!serving.isServing()) {
      exchange.refuse(refused(serving));
    }
    return serving.isServing();
  }

  /**
   * @param cutoffMillis the cluster time when the read first found an expired value. It does not
   *     wait for values that expire later, so that it cannot starve
   */
  private void readAndCheck(Exchange exchange, ReadRequest read, long cutoffMillis) {
    if (!requireServing(exchange, leader)) {
      return;
    }
    Key key = read.key();
    boolean local = read.consistency() == Consistency.LOCAL;
    Entry entry = local ? leader.store().newest(key) : leader.store().confirmed(key);
    // Read first, then check. If this node leads and its read lease holds now, both were so when
    // the value was read. No other leader can have confirmed a newer value by then, so the read is
    // linearizable. In the other order, the read lease could expire after the check, and another
    // leader confirm a write before the value is read.
    ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
    if (!serving.isServing()) {
      refuseOrRepeat(
          exchange,
          leader,
          serving,
          read.heapBytes(),
          () -> readAndCheck(exchange, read, cutoffMillis));
      return;
    }
    if (!local && entry != null && entry.isEphemeral()) {
      long timeMillis = Math.min(cutoffMillis, leader.clusterMillis());
      if (Presence.of(leader.store(), key, entry, timeMillis) == Presence.UNDECIDED) {
        awaitExpiry(
            exchange,
            leader,
            List.of(key),
            read.heapBytes(),
            () -> readAndCheck(exchange, read, timeMillis));
        return;
      }
    }
    exchange.respond(KeyResponses.of(exchange, read, entry, leader.store()));
  }

  /** Returns the 503 for a read that this serving state does not allow. */
  private static Problem refused(ServingState serving) {
    return Problem.of(codeOf(serving), serving.describe());
  }

  /** Returns the code for a read that this serving state does not allow. */
  public static ErrorCode codeOf(ServingState serving) {
    return serving == ServingState.Basic.READ_LEASE_EXPIRED
        ? ErrorCode.NO_LEASE
        : ErrorCode.NOT_LEADING;
  }
}
