package io.quorate.http.admin;

import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.quorate.core.state.ServingState;
import io.quorate.error.ErrorCode;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.EmptyBodyParts;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.replication.api.BodyParts;
import io.quorate.replication.api.FollowerReplica;
import io.quorate.replication.api.LeaderReplica;
import io.quorate.replication.api.Replica;
import io.quorate.replication.api.SnapshotStream;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/**
 * Streams this node's data as a snapshot file. A follower first waits until its data is consistent
 * at a single version, and returns 503 if that takes too long. Without a leader that holds its read
 * lease, a node sends what it has and marks the snapshot as possibly stale.
 */
public final class SnapshotAction implements Action {

  /** Each snapshot scans the entire store, so more concurrent ones would only slow each other. */
  public static final int MAX_CONCURRENT = 2;

  private static final long WAIT_SECONDS = 5;
  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
  private static final String NO_CONSISTENT_VERSION =
      "for "
          + WAIT_SECONDS
          + " s this node never had exactly the data of one version, because writes arrive out of"
          + " order or it is receiving a snapshot";

  private static final AsciiString MAY_BE_BEHIND =
      Response.field(AsciiString.cached("snapshot-may-be-behind"), "true");

  private final Replica replica;
  private final Semaphore permits;

  /**
   * @param permits permits for {@link #MAX_CONCURRENT} snapshots
   */
  public SnapshotAction(Replica replica, Semaphore permits) {
    this.replica = replica;
    this.permits = permits;
  }

  @Override
  public void handle(Exchange exchange) {
    ServingState serving =
        replica instanceof LeaderReplica leader
            ? leader.servingState()
            : ServingState.Basic.SERVING;
    boolean leaderless = replica.node().isLeaderlessWithData();
    if (replica instanceof LeaderReplica leader
        && leader.confirmedReadState() == ServingState.Basic.DIVERGED) {
      // A backup of wrong values would pass verification, and replace a good one.
      exchange.refuse(Problem.of(ErrorCode.NOT_LEADING, ServingState.Basic.DIVERGED.describe()));
    } else if (!serving.isServing() && !leaderless) {
      exchange.refuse(
          Problem.of(ErrorCode.NOT_LEADING, "this leader cannot serve now: " + serving.describe()));
    } else if (replica instanceof FollowerReplica follower
        && !follower.isCaughtUp()
        && !leaderless) {
      if (follower.isRemoved()) {
        refuse(exchange, ErrorCode.REMOVED, "this node was removed from its cluster");
      } else {
        refuse(
            exchange,
            ErrorCode.NOT_LEVEL,
            "this follower has not caught up with its leader: its data is incomplete");
      }
    } else if (exchange.request().isHead()) {
      boolean leaseExpired =
          replica instanceof LeaderReplica leader && !leader.confirmedReadState().isServing();
      exchange.respond(response(EmptyBodyParts.INSTANCE, leaderless || leaseExpired));
    } else if (permits.tryAcquire()) {
      begin(exchange);
    } else {
      exchange.refuse(
          Problem.of(
              ErrorCode.BUSY, MAX_CONCURRENT + " snapshots are being sent, which is the limit"));
    }
  }

  private void begin(Exchange exchange) {
    SnapshotStream snapshot;
    try {
      snapshot = new PermitHoldingStream(replica.node().snapshot(), permits, new AtomicBoolean());
    } catch (RuntimeException | Error bug) {
      permits.release();
      throw bug;
    }
    CompletionStage<Boolean> beginning =
        snapshot
            .begin(WAIT_NANOS)
            .whenComplete(
                (began, failure) -> {
                  if (!Boolean.TRUE.equals(began)) {
                    snapshot.close();
                  }
                });
    AsyncResponse.then(
        exchange,
        beginning,
        began -> {
          if (began) {
            exchange.respond(response(snapshot, snapshot.mayBeBehind()));
          } else {
            refuse(exchange, ErrorCode.NOT_LEVEL, NO_CONSISTENT_VERSION);
          }
        });
  }

  private static Response response(BodyParts snapshot, boolean mayBeBehind) {
    Response response = Response.ofParts(Response.OCTETS, snapshot);
    return mayBeBehind ? response.with(MAY_BE_BEHIND) : response;
  }

  /** Rejects the request and refers the client to the leader, whose data has no gaps. */
  private void refuse(Exchange exchange, ErrorCode code, String reason) {
    Optional<String> leader =
        replica instanceof FollowerReplica follower ? follower.leaderUrl() : Optional.empty();
    exchange.refuse(
        Problem.of(
            code,
            reason
                + "; send the request to the leader"
                + leader.map(url -> " at " + url).orElse("")));
  }

  /** A snapshot stream that releases its permit on the first close. */
  private record PermitHoldingStream(
      SnapshotStream snapshot, Semaphore permits, AtomicBoolean closed) implements SnapshotStream {

    @Override
    public CompletionStage<Boolean> begin(long timeoutNanos) {
      return snapshot.begin(timeoutNanos);
    }

    @Override
    public boolean mayBeBehind() {
      return snapshot.mayBeBehind();
    }

    @Override
    public CompletionStage<@Nullable ByteBuf> next() {
      return snapshot.next();
    }

    @Override
    public void close() {
      if (closed.compareAndSet(false, true)) {
        permits.release();
        snapshot.close();
      }
    }
  }
}
