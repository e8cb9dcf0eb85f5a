package io.quorate.http.keys.list;

import io.quorate.core.data.Key;
import io.quorate.core.state.ServingState;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.Presence;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.keys.read.LeaderRead;
import io.quorate.http.keys.read.MinVersion;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * GET and HEAD of a page of keys on the leader, read on the connection's event loop if possible.
 */
public final class LeaderKeyList implements Action {

  private final LeaderReplica leader;

  public LeaderKeyList(LeaderReplica leader) {
    this.leader = leader;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    KeyListRequest read =
        KeyListRequest.of(exchange.request().query(), Consistency.CONFIRMED, errors);
    MinVersion minVersion =
        MinVersion.ofListing(exchange.request().query(), leader.defaultTimeoutNanos(), errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    Pages pages =
        new Pages(exchange, leader, reading -> ListingTurns.read(exchange, read, reading));
    Runnable respond = () -> KeyListResponse.respond(exchange, read, pages, leader.store());
    whenServing(
        exchange,
        leader,
        () -> minVersion.whenReached(exchange, leader, read.range().heapBytes(), respond));
  }

  /**
   * Passes the page to {@code use}, unless this node cannot serve it and refuses the request. This
   * is for a write, which has had its turn. In a second one, later writes would overtake it.
   */
  public static void read(
      Exchange exchange, LeaderReplica leader, KeyListRequest read, Consumer<KeyPage> use) {
    whenServing(exchange, leader, () -> new Pages(exchange, leader, Runnable::run).read(read, use));
  }

  private static void whenServing(Exchange exchange, LeaderReplica leader, Runnable listing) {
    if (leader.isBetweenLeaders()) {
      LeaderRead.whenServing(exchange, leader, 0, listing);
    } else {
      listing.run();
    }
  }

  /** The pages of one request. */
  private static final class Pages implements KeyListResponse.Pages {
    private final Exchange exchange;
    private final LeaderReplica leader;

    /** Runs each attempt, also a repeated one: many requests can wait for the same read lease. */
    private final Executor turns;

    /** The request does not wait for values that expire after this cluster time. */
    private long cutoffMillis = LeaderRead.NO_CUTOFF;

    Pages(Exchange exchange, LeaderReplica leader, Executor turns) {
      this.turns = turns;
      this.exchange = exchange;
      this.leader = leader;
    }

    @Override
    public void read(KeyListRequest request, Consumer<KeyPage> use) {
      new Listing(request, use).run();
    }

    /** The attempts to read one page. The checks are those of {@link LeaderRead}. */
    private final class Listing implements Runnable {
      private final KeyListRequest read;
      private final Consumer<KeyPage> use;

      /**
       * Where the previous attempt ended, so that deletes draw no more expired values into the
       * page.
       */
      private @Nullable Key last;

      Listing(KeyListRequest read, Consumer<KeyPage> use) {
        this.read = read;
        this.use = use;
      }

      @Override
      public void run() {
        turns.execute(this::attempt);
      }

      private void attempt() {
        if (LeaderRead.requireServing(exchange, leader)) {
          KeyListResponse.read(exchange, leader, read, this::check);
        }
      }

      private void check(KeyPage page) {
        boolean local = read.consistency() == Consistency.LOCAL;
        ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
        if (!serving.isServing()) {
          LeaderRead.refuseOrRepeat(exchange, leader, serving, 0, this);
        } else if (local) {
          use.accept(page);
        } else {
          useOrAwaitExpiry(last == null ? page : page.through(last));
        }
      }

      private void useOrAwaitExpiry(KeyPage page) {
        cutoffMillis = Math.min(cutoffMillis, leader.clusterMillis());
        List<Key> expired =
            page.items().stream()
                .filter(
                    item ->
                        Presence.of(leader.store(), item.key(), item.entry(), cutoffMillis)
                            == Presence.UNDECIDED)
                .map(KeyPage.Item::key)
                .toList();
        if (expired.isEmpty()) {
          use.accept(page);
        } else {
          last = page.next();
          LeaderRead.awaitExpiry(exchange, leader, expired, 0, this);
        }
      }
    }
  }
}
