package io.quorate.http.keys;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.core.data.Key;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Receipt;
import io.quorate.core.data.Refusal;
import io.quorate.core.leader.Change;
import io.quorate.core.leader.Condition;
import io.quorate.core.leader.Waiter;
import io.quorate.core.leader.Write;
import io.quorate.core.leader.WriteRequest;
import io.quorate.core.store.KeyPage;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** DELETE by prefix on the leader: deletes one page of a confirmed listing in one batch. */
public final class PrefixDelete implements Action {
  private final LeaderReplica leader;
  private final HttpCounts counts;
  private final int maxBatchBytes;
  private final @Nullable Action redispatch;

  /** Takes the same arguments as {@link BatchWrite}. */
  public PrefixDelete(
      LeaderReplica leader, HttpCounts counts, int maxBatchBytes, @Nullable Action redispatch) {
    this.leader = leader;
    this.counts = counts;
    this.maxBatchBytes = maxBatchBytes;
    this.redispatch = redispatch;
  }

  @Override
  public void handle(Exchange exchange) {
    ValidationErrors errors = new ValidationErrors();
    Key prefix = Parameters.keyOrPrefix(exchange.query(), "prefix", errors);
    Key after = Parameters.keyOrPrefix(exchange.query(), "after", errors);
    WriteOptions options = WriteOptions.of(exchange, leader, errors);
    if (prefix.bytes().length == 0) {
      errors.badRequest("prefix is missing or empty; it takes what the keys to delete begin with");
    }
    UnsupportedConditions.refuseAll(
        exchange, "use If-Match on a single key, or if_match in the items of a batch", errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    var read =
        new KeyListRequest(prefix, after, BatchParser.MAX_ITEMS, false, Consistency.CONFIRMED);
    LeaderKeyList.read(
        exchange,
        leader,
        read,
        page ->
            delete(
                exchange,
                read,
                options,
                page.limitedTo(
                    maxBatchBytes,
                    item ->
                        MutationCodec.BATCH_OVERHEAD_BYTES + (long) item.key().bytes().length)));
  }

  private void delete(Exchange exchange, KeyListRequest read, WriteOptions options, KeyPage page) {
    List<Change> changes =
        page.items().stream().map(item -> new Change(item.key(), null, Condition.NONE, 0)).toList();
    var idempotency =
        IdempotencyKey.withDigest(options.idempotencyKey(), read.prefix(), read.after());
    if (changes.isEmpty() && idempotency == null) {
      exchange.respond(nothingDeleted(page.next()));
      return;
    }
    long now = exchange.startNanos(System.nanoTime());
    Responder responder = new Responder(exchange, options, page, now);
    // Without keys, this request only looks for an earlier one with its idempotency key.
    int quorum = changes.isEmpty() ? WriteOptions.IMPOSSIBLE : options.required();
    leader.write(
        new WriteRequest(
            changes,
            idempotency,
            quorum,
            options.skipsLog(),
            now + options.timeoutNanos(),
            responder));
  }

  private static Response nothingDeleted(@Nullable Key next) {
    return Response.json(JsonText.object(json -> writeProgress(json, 0, next)));
  }

  private static void writeProgress(JsonGenerator json, int deleted, @Nullable Key next)
      throws IOException {
    json.writeNumberField("deleted", deleted);
    JsonText.field(json, "next", next == null ? null : next.toString());
  }

  /** Responds for the deleted page, or for the page that an earlier copy of the request deleted. */
  private final class Responder implements Waiter, WriteResponder.ResponseFormat {
    private final Exchange exchange;
    private final int keys;
    private final @Nullable Key next;
    private final WriteResponder responder;
    private final boolean findsNothing;
    private boolean replayed;

    Responder(Exchange exchange, WriteOptions options, KeyPage page, long startNanos) {
      this.exchange = exchange;
      this.keys = page.items().size();
      this.next = page.next();
      this.findsNothing = page.items().isEmpty() && options.badQuorum() == null;
      this.responder =
          new WriteResponder(exchange, options.responses(this), counts, startNanos, redispatch);
    }

    @Override
    public void onDuplicate() {
      replayed = true;
      responder.onDuplicate();
    }

    @Override
    public void completed(Write write, Waiter.Outcome outcome) {
      responder.completed(write, outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      if (findsNothing && refusal.kind() == Refusal.Kind.IMPOSSIBLE_QUORUM) {
        exchange.respond(nothingDeleted(next));
      } else {
        responder.refused(refusal);
      }
    }

    @Override
    public Problem refused(Refusal refusal, Exchange refusedExchange) {
      return WriteResponses.refused(refusal, refusedExchange, false);
    }

    @Override
    public byte[] confirmed(Write write) {
      Receipt receipt = write.last().attributes().receipt();
      return JsonText.object(
          json -> {
            // A receipt does not say whether its page was the last one.
            writeProgress(
                json,
                receipt == null ? keys : receipt.mutationCount(),
                replayed ? write.last().key() : next);
            json.writeNumberField("epoch", write.last().epoch());
            json.writeNumberField("version", write.version());
            json.writeNumberField("acks", write.acknowledgements());
            json.writeNumberField("required", write.writeQuorum());
          });
    }
  }
}
