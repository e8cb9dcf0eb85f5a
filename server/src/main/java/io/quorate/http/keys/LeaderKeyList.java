package io.quorate.http.keys;

import io.quorate.core.state.ServingState;
import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;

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
    } else if (leader.isBetweenLeaders()) {
      LeaderRead.whenServing(exchange, leader, () -> read(exchange, read));
    } else {
      read(exchange, read);
    }
  }

  private void read(Exchange exchange, KeyListRequest read) {
    KeyListResponse.read(exchange, leader, read, page -> respond(exchange, read, page));
  }

  private void respond(Exchange exchange, KeyListRequest read, KeyPage page) {
    // Checked after the page is read, as in LeaderRead: what holds now also held when each of the
    // keys was read.
    boolean local = read.consistency() == Consistency.LOCAL;
    ServingState serving = local ? leader.servingState() : leader.confirmedReadState();
    if (serving.isServing()) {
      exchange.respond(KeyListResponse.of(local ? page : withoutExpired(page)));
    } else {
      LeaderRead.refuseOrRepeat(exchange, leader, serving, () -> read(exchange, read));
    }
  }

  private KeyPage withoutExpired(KeyPage page) {
    return new KeyPage(
        page.items().stream().filter(item -> !leader.hasExpired(item.entry())).toList(),
        page.next());
  }
}
