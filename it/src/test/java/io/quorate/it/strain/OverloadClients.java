package io.quorate.it.strain;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.bench.fixtures.HttpRequests;
import io.quorate.bench.fixtures.RetryingClients;
import io.quorate.client.Revision;
import io.quorate.client.http.NodeUrl;
import io.quorate.it.support.client.NodeClient;
import io.quorate.it.support.client.WriteResult;
import io.quorate.it.support.util.Eventually;
import io.quorate.loadgen.engine.client.HttpClient;
import io.quorate.loadgen.engine.client.LoadRequest;
import io.quorate.loadgen.engine.client.Response;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The clients of an overloaded leader: writers with the default quorum, writers with {@code w=0},
 * and readers. Each write that succeeds enters the ledger.
 */
final class OverloadClients implements AutoCloseable {

  /** Several times what all clients together can make a write wait. */
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private static final String TIMEOUT_QUERY = "timeout=" + TIMEOUT.toSeconds() + "s";
  private static final Duration RESPONSE_TIMEOUT = TIMEOUT.plusSeconds(10);
  private static final int KEYS = 64;
  private static final String EVENT = "event";
  private static final int EVENTS_PER_SECOND = 5;
  private static final int EVENT_CLIENTS = 16;
  private static final String READ_KEY = "read";
  private static final int READ_BYTES = 500_000;

  /** The kind of all refusals that docs/reference/limits.md states. */
  private static final String STATED_LIMIT = "stated limit";

  private static final String WAITS_FULL =
      "write, 503: too many requests of this kind are waiting already";

  /**
   * Large writes that wait for their turn may fill three quarters of an eighth of the heap. Their
   * headers count too, so their bodies alone may reach the limit at two thirds.
   */
  private static final long MANY_BODY_BYTES = (OverloadedCluster.HEAP_MEGABYTES << 20) / 12;

  private final HttpClient http = new HttpClient();
  private final NodeUrl leader;
  private final Ledger ledger;
  private final String value;
  private final RetryingClients writers;
  private final RetryingClients eventWriters;
  private final RetryingClients readers;

  OverloadClients(String leaderUrl, int valueBytes, Ledger ledger) {
    this.leader = Objects.requireNonNull(NodeUrl.parse(leaderUrl));
    this.ledger = ledger;
    this.value = "v".repeat(valueBytes);
    byte[] body = value.getBytes(StandardCharsets.US_ASCII);
    byte[] event = EVENT.getBytes(StandardCharsets.US_ASCII);
    this.writers = clients(number -> put(key(number), TIMEOUT_QUERY, body), this::onWrite);
    this.eventWriters =
        clients(number -> put(eventKey(number), "w=0&" + TIMEOUT_QUERY, event), this::onEvent);
    this.readers =
        clients(
            number ->
                LoadRequest.get("/v1/kv/" + READ_KEY + "?consistency=confirmed&" + TIMEOUT_QUERY),
            (number, response) -> failureOf(response));
  }

  private RetryingClients clients(
      LongFunction<LoadRequest> requests, HttpRequests.Classifier classifier) {
    return new RetryingClients(
        http.loop(),
        http::nanoTime,
        () -> new HttpRequests(http.connection(leader, RESPONSE_TIMEOUT), requests, classifier));
  }

  private static LoadRequest put(String key, String query, byte[] body) {
    String head = "PUT /v1/kv/" + key + "?" + query + " HTTP/1.1\r\n";
    return new LoadRequest(head + "content-length: " + body.length + "\r\n", body);
  }

  private static String key(long number) {
    return "load/" + number % KEYS;
  }

  private static String eventKey(long number) {
    return "event/" + number;
  }

  private @Nullable String onWrite(long number, Response response) {
    if (response.status() == Response.OK) {
      Revision revision = Objects.requireNonNull(response.version());
      ledger.recordOverwrite(key(number), value, revision);
    }
    return failureOf(response);
  }

  private @Nullable String onEvent(long number, Response response) {
    if (response.status() == Response.OK) {
      ledger.recordFinalValue(eventKey(number), Optional.of(EVENT));
    }
    return failureOf(response);
  }

  /** Leaves out numbers, so that equal failures are counted together. */
  private static @Nullable String failureOf(Response response) {
    if (response.status() == Response.OK) {
      return null;
    }
    String detail =
        response.arrived() ? response.json().path("detail").asText() : response.describe();
    boolean bodiesFull = response.status() == 503 && detail.contains("incoming request bodies");
    if (response.status() == 429 || bodiesFull) {
      return STATED_LIMIT;
    }
    return response.kind() + ": " + detail.replaceAll("[0-9]+", "N");
  }

  RetryingClients writers() {
    return writers;
  }

  /** Begins to write a few keys per second with {@code w=0}, each only once. */
  void startEvents() {
    eventWriters.offer(EVENTS_PER_SECOND, EVENT_CLIENTS);
  }

  /** Begins to read a large value in a closed loop. */
  void startReaders(int count) {
    WriteResult write =
        new NodeClient(leader.toString()).put(READ_KEY, "r".repeat(READ_BYTES), "w=all");
    assertThat(write.status()).as("%s", write).isEqualTo(200);
    readers.keepBusy(count);
  }

  void stop() {
    all().forEach(RetryingClients::stop);
  }

  void awaitResponses() {
    Eventually.asserted(
        RESPONSE_TIMEOUT.multipliedBy(2),
        () -> assertThat(all()).allMatch(RetryingClients::isIdle));
  }

  long eventsWritten() {
    return eventWriters.succeeded();
  }

  /**
   * The failed attempts of all clients by their kind, except those at a stated limit.
   *
   * @param writerCount the most writers that were active at once
   */
  Map<String, Long> unexpectedFailures(int writerCount) {
    Map<String, Long> failures = new TreeMap<>();
    writers.failures().forEach((kind, count) -> failures.put("write, " + kind, count));
    eventWriters.failures().forEach((kind, count) -> failures.put("w=0, " + kind, count));
    readers.failures().forEach((kind, count) -> failures.put("read, " + kind, count));
    failures.keySet().removeIf(kind -> kind.endsWith(STATED_LIMIT));
    if ((long) writerCount * value.length() >= MANY_BODY_BYTES) {
      failures.remove(WAITS_FULL);
    }
    return failures;
  }

  private List<RetryingClients> all() {
    return List.of(writers, eventWriters, readers);
  }

  @Override
  public void close() {
    all().forEach(RetryingClients::close);
    http.close();
  }
}
