package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.quorate.core.data.Key;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.text.Faults;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.PercentCode;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** PUT and DELETE of a key on the leader. */
public final class LeaderWrite implements Action {

  /** What the head of a write asks for. */
  private record Wanted(Key key, Condition condition, long ttlMillis, WriteTerms terms) {}

  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final @Nullable Action presentRole;
  private final WritingClient.Words plainly;
  private final WritingClient.Words weakly;

  /**
   * @param presentRole takes a request up again in a later role of this node; null if clients are
   *     redirected
   */
  public LeaderWrite(LeaderReplica leader, HttpCounts counts, @Nullable Action presentRole) {
    this.leader = leader;
    this.counts = counts;
    this.presentRole = presentRole;
    this.plainly = WriteResponses.ofKey(leader.store(), false);
    this.weakly = WriteResponses.ofKey(leader.store(), true);
  }

  @Override
  public void handle(Exchange exchange) {
    Faults faults = new Faults();
    Wanted asked = read(exchange, faults);
    if (faults.any()) {
      exchange.refuse(faults);
    } else {
      write(exchange, asked);
    }
  }

  private void write(Exchange exchange, Wanted asked) {
    boolean delete = exchange.method().equals(HttpMethod.DELETE);
    byte[] value = delete ? null : exchange.body();
    Change change = new Change(asked.key(), value, asked.condition(), asked.ttlMillis());
    long now = exchange.takenNanos(System.nanoTime());
    WritingClient.Words words =
        asked.terms().responses(asked.condition().matchIsWeak() ? weakly : plainly);
    WritingClient client = new WritingClient(exchange, words, counts, now, presentRole);
    leader.write(asked.terms().request(List.of(change), now, client));
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    Faults faults = new Faults();
    read(exchange, faults);
    return faults.any() ? exchange.refusal(faults) : null;
  }

  private Wanted read(Exchange exchange, Faults faults) {
    boolean put = exchange.method().equals(HttpMethod.PUT);
    String range = exchange.headers().get(HttpHeaderNames.CONTENT_RANGE);
    if (range != null && put) {
      faults.badRequest(
          "Content-Range: "
              + PercentCode.shown(range)
              + ": a PUT replaces the whole value, not a part");
    }
    Key key = exchange.key(faults);
    WriteTerms terms = WriteTerms.of(exchange, leader, faults);
    Condition condition = Conditions.of(exchange, faults);
    long ttlMillis = Parameters.ttlMillis(exchange.query(), faults);
    if (ttlMillis > 0 && !put) {
      faults.badRequest("a delete takes no ttl");
    }
    return new Wanted(key, condition, ttlMillis, terms);
  }
}
