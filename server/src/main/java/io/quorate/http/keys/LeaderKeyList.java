package io.quorate.http.keys;

import io.quorate.core.state.ServingState;
import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.util.function.Consumer;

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
    KeyListRequest read = KeyListRequest.of(exchange.query(), Consistency.CONFIRMED, errors);
    if (errors.any()) {
      exchange.refuse(errors);
    } else {
      read(
          exchange,
          leader,
          read,
          page -> exchange.respond(KeyListResponse.of(page, read, leader.store())));
    }
  }

  /** Passes the page to {@code use}, unless this node cannot serve it and refuses the request. */
  static void read(
      Exchange exchange, LeaderReplica leader, KeyListRequest read, Consumer<KeyPage> use) {
    if (leader.isBetweenLeaders()) {
      LeaderRead.whenServing(exchange, leader, () -> readAndCheck(exchange, leader, read, use));
    } else {
      readAndCheck(exchange, leader, read, use);
    }
  }

  private static void readAndCheck(
      Exchange exchange, LeaderReplica leader, KeyListRequest read, Consumer<KeyPage> use) {
    KeyListResponse.read(
        exchange,
        leader,
        read,
        page -> {
          // Checked after the page is read, as in LeaderRead: what holds now also held when each of
          // the keys was read.
          boolean local = read.consistency() == Consistency.LOCAL;
          ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
          if (serving.isServing()) {
            use.accept(local ? page : withoutExpired(page, leader));
          } else {
            LeaderRead.refuseOrRepeat(
                exchange, leader, serving, () -> readAndCheck(exchange, leader, read, use));
          }
        });
  }

  private static KeyPage withoutExpired(KeyPage page, LeaderReplica leader) {
    return new KeyPage(
        page.items().stream().filter(item -> !leader.hasExpired(item.entry())).toList(),
        page.next(),
        page.revision());
  }
}
