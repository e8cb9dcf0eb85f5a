package io.quorate.http.keys.batch;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.access.Client;
import io.quorate.audit.WriteOrigin;
import io.quorate.core.data.Key;
import io.quorate.core.data.MutationCodec;
import io.quorate.core.data.Refusal;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.kv.Waiter;
import io.quorate.core.kv.WriteRequest;
import io.quorate.core.kv.WriteResult;
import io.quorate.core.store.KeyPage;
import io.quorate.core.store.KeyRange;
import io.quorate.http.exchange.Action;
import io.quorate.http.exchange.Exchange;
import io.quorate.http.exchange.HttpCounts;
import io.quorate.http.exchange.Problem;
import io.quorate.http.exchange.Response;
import io.quorate.http.exchange.UnusedOptions;
import io.quorate.http.keys.condition.UnsupportedConditions;
import io.quorate.http.keys.list.KeyListRequest;
import io.quorate.http.keys.list.LeaderKeyList;
import io.quorate.http.keys.write.IdempotencyKey;
import io.quorate.http.keys.write.WriteOptions;
import io.quorate.http.keys.write.WriteResponder;
import io.quorate.http.keys.write.WriteResponses;
import io.quorate.http.text.JsonText;
import io.quorate.http.text.Parameters;
import io.quorate.http.text.Parameters.Consistency;
import io.quorate.http.text.QueryParameter;
import io.quorate.http.text.ValidationErrors;
import io.quorate.replication.api.LeaderReplica;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * DELETE by prefix on the leader: deletes one page of a confirmed listing in one batch.
 *
 * <p>With an idempotency key, an empty page needs a receipt too, or a retry would delete keys that
 * were created since. The request then deletes an {@link Key#isInternal internal key}, which
 * records the result:
 *
 * <pre>
 *  0xfe                            the page was the last one
 *  0xff | next, without the prefix
 * </pre>
 */
public final class PrefixDelete implements Action {
  private static final byte LAST_PAGE = (byte) 0xfe;
  private static final byte HAS_NEXT = (byte) 0xff;

  /** A key in its list, beyond its bytes. */
  private static final long KEY_BYTES = 44;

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
    Key prefix = Parameters.keyOrPrefix(exchange.request().query(), QueryParameter.PREFIX, errors);
    Key after = Parameters.keyOrPrefix(exchange.request().query(), QueryParameter.AFTER, errors);
    WriteOptions options = WriteOptions.of(exchange, leader, errors);
    if (prefix.bytes().length == 0) {
      errors.badRequest("prefix is missing or empty; it takes what the keys to delete begin with");
    }
    if (exchange.request().query().has(QueryParameter.LEASE)) {
      errors.badRequest("a delete by prefix takes no lease; to delete its keys, delete the lease");
    }
    UnusedOptions.refuse(
        exchange, "to delete only some of the keys, list them and use a batch", errors);
    UnsupportedConditions.refuseAll(
        exchange, "use If-Match on a single key, or if_match in the items of a batch", errors);
    if (errors.any()) {
      exchange.refuse(errors);
      return;
    }
    var read =
        new KeyListRequest(
            new KeyRange(prefix, after),
            BatchParser.MAX_ITEMS,
            false,
            false,
            false,
            Consistency.CONFIRMED);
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
    delete(
        exchange,
        read,
        options,
        page.items().stream().map(KeyPage.Item::key).toList(),
        page.next());
  }

  private void delete(
      Exchange exchange,
      KeyListRequest read,
      WriteOptions options,
      List<Key> found,
      @Nullable Key next) {

    var idempotency =
        IdempotencyKey.withDigest(
            options.idempotencyKey(), read.range().prefix(), read.range().after());
    if (found.isEmpty() && idempotency == null) {
      exchange.respond(Response.json(nothingDeleted(next)));
      return;
    }
    List<Key> keys =
        found.isEmpty() ? List.of(encodeEmptyPage(read.range().prefix(), next)) : found;
    List<Change> changes =
        keys.stream().map(key -> new Change(key, null, Condition.NONE, 0)).toList();
    long now = exchange.startNanos(System.nanoTime());
    Responder responder = new Responder(exchange, options, read, found, next, now);

    leader.write(
        new WriteRequest(
            changes,
            idempotency,
            options.required(),
            options.skipsLog(),
            now + options.timeoutNanos(),
            responder,
            options.zones(),
            null));
  }

  /** Shortens a page whose leases have too many keys for one write. */
  private void deleteHalf(
      Exchange exchange,
      KeyListRequest read,
      WriteOptions options,
      List<Key> found,
      long startNanos) {
    exchange.markWaitStart(startNanos);
    List<Key> half = found.subList(0, found.size() / 2);
    delete(exchange, read, options, half, half.get(half.size() - 1));
  }

  private static Key encodeEmptyPage(Key prefix, @Nullable Key next) {
    if (next == null) {
      return new Key(new byte[] {LAST_PAGE});
    }
    byte[] bytes = Arrays.copyOfRange(next.bytes(), prefix.bytes().length - 1, next.bytes().length);
    bytes[0] = HAS_NEXT;
    return new Key(bytes);
  }

  private static @Nullable Key decodeNext(Key prefix, Key emptyPage) {
    byte[] bytes = emptyPage.bytes();
    int rest = bytes.length - 1;
    return bytes[0] == LAST_PAGE
        ? null
        : new Key(
            ByteBuffer.allocate(prefix.bytes().length + rest)
                .put(prefix.bytes())
                .put(bytes, 1, rest)
                .array());
  }

  private static byte[] nothingDeleted(@Nullable Key next) {
    return JsonText.object(json -> writeProgress(json, 0, next));
  }

  private static void writeProgress(JsonGenerator json, int deleted, @Nullable Key next)
      throws IOException {
    json.writeNumberField("deleted", deleted);
    json.writeStringField("next", next == null ? null : next.toString());
  }

  /** Responds for the deleted page, or for the page that an earlier copy of the request deleted. */
  private final class Responder implements WriteOrigin, WriteResponder.ResponseFormat {
    private final Key prefix;
    private final boolean hasCursor;

    private final @Nullable Key next;
    private final WriteResponder responder;

    /** Null if the page cannot be split. */
    private final @Nullable Runnable retryWithHalf;

    /** The heap of the page, which {@link #retryWithHalf} retains. */
    private final long pageBytes;

    private boolean replayed;

    Responder(
        Exchange exchange,
        WriteOptions options,
        KeyListRequest read,
        List<Key> found,
        @Nullable Key next,
        long startNanos) {
      this.prefix = read.range().prefix();
      this.hasCursor = read.range().after().bytes().length > 0;
      this.retryWithHalf =
          found.size() < 2
              ? null
              : () ->
                  exchange
                      .loop()
                      .execute(() -> deleteHalf(exchange, read, options, found, startNanos));
      this.next = next;
      this.pageBytes = found.stream().mapToLong(key -> KEY_BYTES + key.bytes().length).sum();
      this.responder =
          new WriteResponder(
              exchange, leader.store(), options.responses(this), counts, startNanos, redispatch);
    }

    @Override
    public void onProposed(long nowNanos) {
      responder.onProposed(nowNanos);
    }

    @Override
    public long heapBytes() {
      return pageBytes + responder.heapBytes();
    }

    @Override
    public int connection() {
      return responder.connection();
    }

    @Override
    public Client client() {
      return responder.client();
    }

    @Override
    public WriteOrigin.PrefixPage prefixPage() {
      return new WriteOrigin.PrefixPage(prefix, hasCursor, next != null);
    }

    @Override
    public void onDuplicate() {
      replayed = true;
      responder.onDuplicate();
    }

    @Override
    public void completed(WriteResult write, Waiter.Outcome outcome) {
      responder.completed(write, outcome);
    }

    @Override
    public void refused(Refusal refusal) {
      if (refusal.kind() == Refusal.Kind.TOO_MANY_LEASED_KEYS && retryWithHalf != null) {
        retryWithHalf.run();
      } else {
        responder.refused(refusal);
      }
    }

    @Override
    public Problem refused(Refusal refusal, Exchange refusedExchange) {
      return WriteResponses.refused(refusal, refusedExchange, false);
    }

    @Override
    public Response confirmed(WriteResult write) {
      return WriteResponses.confirmed(write, body(write));
    }

    private byte[] body(WriteResult write) {
      if (write.key().isInternal()) {
        return nothingDeleted(decodeNext(prefix, write.key()));
      }

      return JsonText.object(
          json -> {
            // A receipt does not say whether its page was the last one.
            writeProgress(json, write.mutationCount(), replayed ? write.key() : next);
            json.writeNumberField("epoch", write.revision().epoch());
            json.writeNumberField("version", write.revision().version());
            json.writeNumberField("acks", write.acknowledgements());
            json.writeNumberField("required", write.writeQuorum());
          });
    }
  }
}
