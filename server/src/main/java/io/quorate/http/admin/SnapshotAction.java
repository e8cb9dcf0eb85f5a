package io.quorate.http.admin;

import io.netty.buffer.ByteBuf;
import io.netty.util.AsciiString;
import io.quorate.core.state.ServingState;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.AsyncResponse;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.NoParts;
import io.quorate.http.exchange.Problem;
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
 * Sends all data of this node as a snapshot file, part by part. A follower first waits until its
 * data is the state at one version, and refuses if that does not happen in time. Without a leader,
 * a node sends what it has, and says that it may be behind.
 */
public final class SnapshotAction implements Action {

  /** A snapshot walks the whole store: more at a time would only slow each other down. */
  public static final int MOST_AT_A_TIME = 2;

  private static final long WAIT_SECONDS = 5;
  private static final long WAIT_NANOS = TimeUnit.SECONDS.toNanos(WAIT_SECONDS);
  private static final String NO_MOMENT =
      "for "
          + WAIT_SECONDS
          + " s this node never had exactly the data of one version, because writes arrive out of"
          + " order or it is receiving a snapshot";

  private static final AsciiString MAY_BE_BEHIND =
      Response.field(AsciiString.cached("snapshot-may-be-behind"), "true");

  private final Replica replica;
  private final Semaphore places;

  /**
   * @param places permits for {@link #MOST_AT_A_TIME} snapshots
   */
  public SnapshotAction(Replica replica, Semaphore places) {
    this.replica = replica;
    this.places = places;
  }

  @Override
  public void handle(Exchange exchange) {
    ServingState serving =
        replica instanceof LeaderReplica leader
            ? leader.servingState()
            : ServingState.Basic.SERVING;
    boolean lastResort = replica.node().isLastResort();
    if (!serving.isServing() && !lastResort) {
      exchange.refuse(Problem.unavailable("this leader cannot serve now: " + serving.describe()));
    } else if (replica instanceof FollowerReplica follower
        && !follower.isCaughtUp()
        && !lastResort) {
      refuse(
          exchange,
          follower.isRemoved()
              ? "this node was removed from its cluster"
              : "this follower has not caught up with its leader: its data is incomplete");
    } else if (exchange.isHead()) {
      exchange.respond(response(NoParts.INSTANCE));
    } else if (places.tryAcquire()) {
      begin(exchange);
    } else {
      exchange.refuse(
          Problem.unavailable(MOST_AT_A_TIME + " snapshots are being sent, which is the limit"));
    }
  }

  private void begin(Exchange exchange) {
    SnapshotStream snapshot;
    try {
      snapshot = new Placed(replica.node().snapshot(), places);
    } catch (RuntimeException | Error bug) {
      places.release();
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
            exchange.respond(response(snapshot));
          } else {
            refuse(exchange, NO_MOMENT);
          }
        });
  }

  private Response response(BodyParts snapshot) {
    Response response = Response.ofParts(Response.OCTETS, snapshot);
    return replica.node().isLastResort() ? response.with(MAY_BE_BEHIND) : response;
  }

  /** Points to the leader, whose data has no gaps. */
  private void refuse(Exchange exchange, String why) {
    Optional<String> leader =
        replica instanceof FollowerReplica follower ? follower.leaderUrl() : Optional.empty();
    exchange.refuse(
        Problem.unavailable(
            why + "; ask the leader" + leader.map(url -> ", which is at " + url).orElse("")));
  }

  /** Gives its place back when it is closed for the first time. */
  private record Placed(SnapshotStream snapshot, Semaphore places, AtomicBoolean closed)
      implements SnapshotStream {

    Placed(SnapshotStream snapshot, Semaphore places) {
      this(snapshot, places, new AtomicBoolean());
    }

    @Override
    public CompletionStage<Boolean> begin(long timeoutNanos) {
      return snapshot.begin(timeoutNanos);
    }

    @Override
    public CompletionStage<@Nullable ByteBuf> next() {
      return snapshot.next();
    }

    @Override
    public void close() {
      if (closed.compareAndSet(false, true)) {
        places.release();
        snapshot.close();
      }
    }
  }
}
