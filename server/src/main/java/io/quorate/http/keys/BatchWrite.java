package io.quorate.http.keys;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.quorate.core.leader.Change;
import io.quorate.http.access.Guard;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.text.Faults;
import io.quorate.replication.api.LeaderReplica;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** POST of several puts and deletes on the leader: all are carried out, or none. */
public final class BatchWrite implements Action {

  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final @Nullable Action presentRole;
  private final int maxValueBytes;

  /**
   * @param maxValueBytes longest body
   * @param presentRole takes a request up again in a later role of this node; null if clients are
   *     redirected
   */
  public BatchWrite(
      LeaderReplica leader, HttpCounts counts, int maxValueBytes, @Nullable Action presentRole) {
    this.leader = leader;
    this.counts = counts;
    this.presentRole = presentRole;
    this.maxValueBytes = maxValueBytes;
  }

  @Override
  public void handle(Exchange exchange) {
    Faults faults = new Faults();
    WriteTerms terms = read(exchange, faults);
    List<Change> changes =
        faults.any() ? List.of() : BatchBody.read(exchange.body(), maxValueBytes, faults);
    if (faults.any()) {
      exchange.refuse(faults);
      return;
    }
    if (!changes.stream().allMatch(change -> exchange.login().covers(change.key()))) {
      exchange.respond(Guard.outside(exchange));
      return;
    }
    long now = exchange.takenNanos(System.nanoTime());
    WritingClient client =
        new WritingClient(
            exchange, terms.responses(BatchResponses.of(changes)), counts, now, presentRole);
    leader.write(terms.request(changes, now, client));
  }

  @Override
  public @Nullable Response refusedWithoutBody(Exchange exchange) {
    Faults faults = new Faults();
    read(exchange, faults);
    return faults.any() ? exchange.refusal(faults) : null;
  }

  private WriteTerms read(Exchange exchange, Faults faults) {
    if (exchange.headers().contains(HttpHeaderNames.IF_MATCH)
        || exchange.headers().contains(HttpHeaderNames.IF_NONE_MATCH)) {
      faults.badRequest(
          "If-Match and If-None-Match apply to a single key; in a batch, use if_match and"
              + " if_none_match of the items");
    }
    return WriteTerms.of(exchange, leader, faults);
  }
}
