package io.quorate.it.undo;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.client.Revision;
import io.quorate.client.http.Request;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.Response;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.undo.Ledger.Change;
import io.quorate.it.undo.Ledger.Span;
import io.quorate.it.undo.Ledger.Write;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Writes to a cluster, and enters each response in a ledger. A write is retried with its
 * idempotency key until its outcome is certain, so the ledger has no write in doubt. For one
 * thread.
 */
final class LedgerClient {

  static final Duration RETRY_LIMIT = Duration.ofSeconds(90);

  private static final Duration RETRY_PAUSE = Duration.ofMillis(20);
  private static final Set<Integer> RETRIED = Set.of(307, 429, 503, 504);

  private final List<NodeClient> nodes;
  private final Ledger ledger;
  private final String id = UUID.randomUUID().toString().replace("-", "");
  private long sequence;

  /** The index of the node that gets the next request. */
  private int target;

  private record Outcome(Response response, Span span) {
    JsonNode confirmed() {
      assertThat(response.status()).as("%s", response).isEqualTo(200);
      return response.json();
    }
  }

  LedgerClient(List<? extends NodeAddress> nodes, Ledger ledger) {
    this.nodes = nodes.stream().map(node -> node.client().forwarding()).toList();
    this.ledger = ledger;
  }

  static ObjectNode item(String operation, String key) {
    return JsonNodeFactory.instance.objectNode().put("op", operation).put("key", key);
  }

  static ObjectNode putItem(String key, String value) {
    return item("put", key).put("value", value);
  }

  Revision put(String key, String value) {
    Outcome outcome = send(Request.ofKey("PUT", key).withBody(value.getBytes(UTF_8)));
    return enter(outcome, key, Value.plain(value));
  }

  Revision delete(String key) {
    return enter(send(Request.ofKey("DELETE", key)), key, null);
  }

  /** Renews a key that has this content. */
  void renew(String key, String content, String ttl) {
    Outcome outcome = send(Request.ofKey("PATCH", key).withParameter("ttl", ttl));
    enter(outcome, key, Value.expiring(content));
  }

  /** Deletes a lease. Its keys get the versions just before the lease's, in no promised order. */
  void release(String lease, List<String> attached) {
    Outcome outcome = send(Request.ofKey("DELETE", lease));
    Revision last = revisionOf(outcome.confirmed());
    List<Change> changes = new ArrayList<>();
    long version = last.version() - attached.size();
    for (String key : attached) {
      changes.add(new Change(new Revision(last.epoch(), version++), key, null));
    }
    changes.add(new Change(last, lease, null));
    ledger.add(new Write(changes, outcome.span()));
  }

  Revision batch(List<ObjectNode> items) {
    return tryBatch(items).orElseThrow(() -> new AssertionError("a check failed in " + items));
  }

  /** Returns the batch's last revision; empty if a condition does not hold. */
  Optional<Revision> tryBatch(List<ObjectNode> items) {
    Outcome outcome = post("/v1/batch", items);
    if (outcome.response().status() == 412) {
      return Optional.empty();
    }
    JsonNode result = outcome.confirmed();
    Iterator<JsonNode> written = result.required("writes").elements();
    List<Change> changes = new ArrayList<>();
    for (int index = 0; index < items.size(); index++) {
      ObjectNode item = items.get(index);
      if (!is(item, "check")) {
        Revision revision = revisionOf(result, written.next().required("version"));
        changes.add(change(revision, item, result.path("results").path(index).path("sum")));
      }
    }
    ledger.add(new Write(changes, outcome.span()));
    return Optional.of(revisionOf(result));
  }

  /** Sends a list of writes, each of which is applied on its own. */
  void list(List<ObjectNode> items) {
    Outcome outcome = post("/v1/writes", items);
    JsonNode result = outcome.confirmed();
    int adds = 0;
    for (int index = 0; index < items.size(); index++) {
      ObjectNode item = items.get(index);
      JsonNode version = result.required("versions").required(index);
      if (!version.isNull()) {
        Change change = change(revisionOf(result, version), item, result.path("sums").path(adds));
        ledger.add(new Write(List.of(change), outcome.span()));
        adds += is(item, "add") ? 1 : 0;
      }
    }
  }

  private static Change change(Revision revision, JsonNode item, JsonNode sum) {
    String key = item.required("key").asText();
    if (is(item, "delete")) {
      return new Change(revision, key, null);
    }
    if (is(item, "add")) {
      return new Change(revision, key, Value.plain(sum.require().asText()));
    }
    Value put = Value.of(item);
    return new Change(revision, key, item.has("ttl") ? Value.expiring(put.content()) : put);
  }

  private static boolean is(JsonNode item, String operation) {
    return item.required("op").asText().equals(operation);
  }

  private Revision enter(Outcome outcome, String key, @Nullable Value value) {
    Revision revision = revisionOf(outcome.confirmed());
    ledger.add(new Write(List.of(new Change(revision, key, value)), outcome.span()));
    return revision;
  }

  private static Revision revisionOf(JsonNode result) {
    return revisionOf(result, result.required("version"));
  }

  private static Revision revisionOf(JsonNode result, JsonNode version) {
    return new Revision(result.required("epoch").asLong(), version.asLong());
  }

  private Outcome post(String path, List<ObjectNode> items) {
    String body = JsonNodeFactory.instance.arrayNode().addAll(items).toString();
    return send(Request.of("POST", path).withBody(body.getBytes(UTF_8)));
  }

  private Outcome send(Request write) {
    long sentMillis = System.currentTimeMillis();
    sequence++;
    String idempotencyKey = "client=" + id + " slot=0 seq=" + sequence + " time=" + sentMillis;
    Request request = write.withHeader("Idempotency-Key", idempotencyKey);
    long deadlineNanos = System.nanoTime() + RETRY_LIMIT.toNanos();
    while (true) {
      String failure;
      try {
        Response response = nodes.get(target).send(request);
        if (!RETRIED.contains(response.status())) {
          return new Outcome(response, new Span(sentMillis, System.currentTimeMillis()));
        }
        failure = response.toString();
      } catch (UncheckedIOException noResponse) {
        failure = noResponse.toString();
      }
      if (System.nanoTime() - deadlineNanos > 0) {
        throw new AssertionError("no node has confirmed a write: " + failure);
      }
      target = (target + 1) % nodes.size();
      LockSupport.parkNanos(RETRY_PAUSE.toNanos());
    }
  }
}
