package io.quorate.http.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.quorate.access.Credentials;
import io.quorate.http.HttpChannelInitializer;
import io.quorate.http.HttpServer;
import io.quorate.http.ReceivedResponse;
import io.quorate.http.TestFollower;
import io.quorate.http.TestLeader;
import io.quorate.http.Wire;
import io.quorate.http.exchange.HttpOptions;
import io.quorate.http.exchange.LoopTurns;
import io.quorate.http.exchange.RequestTurns;
import io.quorate.http.exchange.TurnQueue;
import io.quorate.http.request.CurrentRoutes;
import io.quorate.replication.api.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Requests on an event loop whose turns are taken by those of other connections. */
final class RequestTurnsTest {
  private static final int WAIT_BYTES = 100_000;
  private static final HttpOptions OPTIONS =
      HttpOptions.DEFAULT.with(HttpOptions.Bodies.DEFAULT.withMaxReceivedBytes(WAIT_BYTES));

  private static final String ITEMS = "[{\"op\":\"put\",\"key\":\"a\",\"value\":\"2\"}]";
  private static final String PADDING = " ".repeat(5_000);
  private static final String SMALL_BATCH = Wire.request("POST", "/v1/batch", ITEMS);
  private static final String LARGE_BATCH = Wire.request("POST", "/v1/batch", ITEMS + PADDING);

  private final TestLeader leader = new TestLeader(1);
  private final CurrentRoutes routes = new CurrentRoutes(routesOf(leader));
  private long nowNanos;

  /** How far the clock moves with each reading, which is what a turn takes. */
  private long turnNanos;

  private final Wire wire = new Wire(routes, OPTIONS, Credentials.UNSECURED, this::readClock);

  /** While true, the work of other connections takes each budget that {@link #flood} was given. */
  private boolean flooded = true;

  RequestTurnsTest() {
    wire.put("/v1/kv/a?ttl=1h", "1");
  }

  private static CurrentRoutes.RoleRoutes routesOf(Replica replica) {
    return CurrentRoutes.RoleRoutes.of(HttpServer.routes(replica, OPTIONS), OPTIONS);
  }

  private long readClock() {
    nowNanos += turnNanos;
    return nowNanos;
  }

  private static LoopTurns turnsOf(Wire connection) {
    return connection.channel.pipeline().get(HttpPipeliningHandler.class).turns();
  }

  private void flood(TurnQueue queue) {
    queue.submit(
        Integer.MAX_VALUE,
        () -> {
          if (flooded) {
            nowNanos += TurnQueue.REQUEST_BUDGET_NANOS;
            flood(queue);
          }
        });
  }

  private Wire floodAll(Wire connection) {
    LoopTurns turns = turnsOf(connection);
    flood(turns.listings());
    flood(turns.small().queue());
    flood(turns.large().queue());
    return connection;
  }

  private String storedValue() {
    return wire.another().call("GET", "/v1/kv/a").text();
  }

  static Stream<String> costlyRequests() {
    return Stream.of(
        SMALL_BATCH,
        LARGE_BATCH,
        Wire.request("POST", "/v1/batch", ITEMS, "X-Not-On-The-Fast-Path: 1"),
        Wire.request("POST", "/v1/batch", ITEMS, "Quorate-Forwarded: 1"),
        Wire.request("POST", "/v1/batch", "[{\"op\":\"get\",\"key\":\"a\"}]"),
        Wire.request("POST", "/v1/writes", ITEMS),
        Wire.request("PUT", "/v1/kv/a", PADDING),
        Wire.request("DELETE", "/v1/kv?prefix=a", ""),
        Wire.request("GET", "/v1/kv?limit=1", ""),
        Wire.request("GET", "/v1/kv?values=true", ""),
        Wire.request("GET", "/v1/kv?count=true", ""),
        Wire.request("GET", "/v1/kv?consistency=local", ""));
  }

  @ParameterizedTest
  @MethodSource("costlyRequests")
  void costlyRequestWaitsForItsTurn(String request) {
    assertThat(floodAll(wire).send(request).responses()).isEmpty();
    assertThat(storedValue()).isEqualTo("1");

    flooded = false;

    assertThat(wire.response().status()).isEqualTo(200);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/batch", "/v1/writes", "/v1/watch"})
  void bodyIsNotParsedBeforeItsTurn(String path) {
    assertThat(floodAll(wire).send(Wire.request("POST", path, "x")).responses()).isEmpty();

    flooded = false;

    assertThat(wire.response().status()).isEqualTo(400);
  }

  static Stream<String> cheapRequests() {
    return Stream.of(
        Wire.request("GET", "/v1/kv/a", ""),
        Wire.request("PUT", "/v1/kv/a", "v".repeat(4096)),
        Wire.request("PATCH", "/v1/kv/a?ttl=1h", ""),
        Wire.request("DELETE", "/v1/kv/a", ""),
        Wire.request("GET", "/livez", ""),
        Wire.request("POST", "/v1/replication/append", PADDING));
  }

  @ParameterizedTest
  @MethodSource("cheapRequests")
  void cheapOrPeerRequestDoesNotWait(String request) {
    assertThat(floodAll(wire).send(request).responses()).hasSize(1);
  }

  @Test
  void deepPipelineOfCheapRequestsWaitsForItsTurn() {
    flood(turnsOf(wire).pipelines());
    String put = Wire.request("PUT", "/v1/kv/a", "2");
    int free = PipelinePacer.FREE_REQUESTS;
    for (int read = 0; read < 2; read++) {
      assertThat(wire.send(put.repeat(free)).responses()).hasSize(free);
    }

    // The request that exceeds the limit has been decoded, and is the last before the pause.
    assertThat(wire.send(put.repeat(100)).responses()).hasSize(free + 1);
    flooded = false;

    assertThat(wire.responses()).hasSize(100 - free - 1);
  }

  @Test
  void deepPipelineIsChargedToItsQueue() {
    turnNanos = TurnQueue.REQUEST_BUDGET_NANOS;
    var pacer = new PipelinePacer(turnsOf(wire).pipelines(), () -> {});
    for (int request = 0; request < 100; request++) {
      pacer.onRequest();
    }
    assertThat(pacer.mustPause()).isFalse();
    pacer.onReadEnded();

    assertThat(turnsOf(wire).pipelines().isFree()).isFalse();
  }

  @Test
  void smallBatchDoesNotWaitForLargeOnesOrListings() {
    flood(turnsOf(wire).large().queue());
    flood(turnsOf(wire).listings());

    assertThat(wire.send(SMALL_BATCH).response().status()).isEqualTo(200);
  }

  @Test
  void batchesSpendTheBudgetThemselves() {
    turnNanos = TurnQueue.REQUEST_BUDGET_NANOS / 2;
    List<Long> versionsAfterRead = new ArrayList<>();
    wire.channel.eventLoop().execute(() -> versionsAfterRead.add(leader.lastVersion()));

    wire.send(LARGE_BATCH.repeat(5));

    assertThat(versionsAfterRead).containsExactly(1L + 2);
    assertThat(wire.responses()).hasSize(5).allMatch(response -> response.status() == 200);
  }

  @Test
  void loopStopsDispatchingWhileTheCoreIsBehind() {
    leader.node.nextIteration = new CompletableFuture<>();
    String halfWindow = ITEMS + " ".repeat((int) RequestTurns.WINDOW_BYTES / 2);

    wire.send(Wire.request("POST", "/v1/batch", halfWindow).repeat(6));

    assertThat(wire.responses()).hasSize(4);
    leader.node.nextIteration.complete(true);
    assertThat(wire.responses()).extracting(ReceivedResponse::status).containsExactly(200, 200);
  }

  @Test
  void requestIsRefusedBeforeItsTimeoutHasPassed() {
    floodAll(wire).send(Wire.request("POST", "/v1/batch?timeout=3600s", ITEMS));
    wire.send(Wire.request("GET", "/v1/kv/a", ""));

    wire.channel.advanceTimeBy(3000, TimeUnit.SECONDS);
    assertThat(wire.responses()).isEmpty();
    wire.channel.advanceTimeBy(599, TimeUnit.SECONDS);

    List<ReceivedResponse> responses = wire.responses();
    assertThat(responses).extracting(ReceivedResponse::status).containsExactly(503, 200);
    responses.get(0).assertNotApplied(503);
    assertThat(responses.get(0).text()).contains("queue_timeout");
    flooded = false;
    wire.runTasks();
    assertThat(storedValue()).isEqualTo("1");
  }

  @Test
  void largeRequestsLeaveMemoryForSmallOnesAndFreeTheirsWhenDropped() {
    floodAll(wire).send(Wire.request("PUT", "/v1/kv/a", "v".repeat(WAIT_BYTES * 4 / 5)));

    ReceivedResponse refused = floodAll(wire.another()).send(LARGE_BATCH).response();
    refused.assertNotApplied(503);
    assertThat(refused.text()).contains("\"code\":\"busy\"");
    assertThat(floodAll(wire.another()).send(SMALL_BATCH).responses()).isEmpty();

    wire.channel.close();
    assertThat(floodAll(wire.another()).send(LARGE_BATCH).responses()).isEmpty();
    flooded = false;
    wire.runTasks();
    assertThat(storedValue()).isEqualTo("1");
  }

  @Test
  void requestGoesToTheRoleThatTheNodeHasInItsTurn() {
    floodAll(wire).send(LARGE_BATCH);

    routes.set(routesOf(new TestFollower()));
    flooded = false;

    assertThat(wire.response().status()).isEqualTo(307);
  }

  @Test
  void stoppingNodeCompletesADeferredWriteButStartsNoWaitForACondition() {
    String conditional = "[{\"op\":\"put\",\"key\":\"a\",\"value\":\"3\",\"if_none_match\":\"*\"}]";
    Wire waiter = floodAll(wire.another());
    waiter.send(Wire.request("POST", "/v1/batch?wait=1h", conditional));
    floodAll(wire).send(LARGE_BATCH);

    HttpChannelInitializer.stop(waiter.channel);
    HttpChannelInitializer.stop(wire.channel);
    flooded = false;

    waiter.response().assertNotApplied(503);
    assertThat(wire.response().status()).isEqualTo(200);
    assertThat(wire.isOpen()).isFalse();
  }

  /** The model is one variable, to which the requests are applied in the order of sending. */
  @Test
  void requestsOfAConnectionApplyInTheirOrderWhicheverAreDeferred() {
    long seed = System.nanoTime();
    Random random = new Random(seed);
    StringBuilder unsent = new StringBuilder();
    List<String> expected = new ArrayList<>();
    for (int number = 0; number < 500; number++) {
      String value = Integer.toString(number);
      String items = "[{\"op\":\"put\",\"key\":\"a\",\"value\":\"" + value + "\"}]";
      String padding = random.nextBoolean() ? PADDING : "";
      switch (random.nextInt(6)) {
        case 0 -> unsent.append(Wire.request("POST", "/v1/batch", items + padding));
        case 1 -> unsent.append(Wire.request("POST", "/v1/writes", items + padding));
        case 2 -> {
          unsent.append(Wire.request("DELETE", "/v1/kv?prefix=a", ""));
          value = "absent";
        }
        default -> unsent.append(Wire.request("PUT", "/v1/kv/a", value + padding));
      }
      unsent.append(Wire.request("GET", "/v1/kv/a", ""));
      expected.add(value);
    }

    for (int at = 0; at < unsent.length(); ) {
      turnNanos = random.nextLong(2 * TurnQueue.REQUEST_BUDGET_NANOS);
      int end = Math.min(unsent.length(), at + 1 + random.nextInt(30_000));
      wire.send(unsent.substring(at, end));
      at = end;
    }

    List<ReceivedResponse> responses = wire.responses();
    List<String> read = new ArrayList<>();
    for (int index = 1; index < responses.size(); index += 2) {
      ReceivedResponse response = responses.get(index);
      read.add(response.status() == 404 ? "absent" : response.text().strip());
    }
    assertThat(read).as("seed %d", seed).isEqualTo(expected);
  }
}
