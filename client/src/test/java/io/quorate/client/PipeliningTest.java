package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.ManualNode.Pending;
import io.quorate.client.http.Pipelines;
import io.quorate.client.http.Threads;
import io.quorate.client.thread.Callbacks;
import io.quorate.client.thread.ClientThreads;
import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Phaser;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Which calls share a connection, in what order they are sent, and when they are not. */
@Timeout(60)
final class PipeliningTest {
  private final ManualNode node;
  private final QuorateClient client;
  private final AsyncClient async;

  PipeliningTest() throws IOException {
    node = new ManualNode();
    client = QuorateClient.connect(node.url());
    async = client.async();
  }

  @AfterEach
  void close() throws IOException {
    node.close(); // first, because the client would wait for its requests in flight
    client.close();
  }

  /** Makes the calls before the client has a route, so that they are sent together. */
  private <T> T together(Supplier<T> calls) {
    node.started = new CompletableFuture<>();
    T result = calls.get();
    node.started.complete(null);
    return result;
  }

  /** Checks that a new write of another key is the next request, and returns it. */
  private Pending assertNothingElseIsSent() throws InterruptedException {
    async.put("marker", "marker");
    Pending marker = node.next();
    assertThat(marker.body()).isEqualTo("marker");
    return marker;
  }

  @Test
  void concurrentWritesShareAConnectionAndGetTheirOwnResponses() throws Exception {
    var puts =
        together(
            () -> IntStream.rangeClosed(1, 50).mapToObj(i -> async.put("k" + i, "" + i)).toList());
    List<Pending> requests = new ArrayList<>();
    while (requests.size() < puts.size()) {
      requests.add(node.next());
    }
    for (Pending request : requests) {
      request.respond(200, ManualNode.KEEP_ALIVE, FakeNode.WRITTEN.replace("7", request.body()));
    }
    assertThat(requests.stream().map(Pending::connection).distinct()).hasSizeLessThan(9);
    for (int i = 0; i < puts.size(); i++) {
      assertThat(puts.get(i).join().revision().version()).isEqualTo(i + 1);
    }
  }

  @Test
  void nothingIsPipelinedThroughAProxy() throws Exception {
    node.statusFields = "server: nginx\r\n" + ManualNode.KEEP_ALIVE;
    together(() -> List.of(async.put("a", "v"), async.put("b", "v")));
    assertThat(node.next().connection()).isNotEqualTo(node.next().connection());
  }

  @Test
  void callsThatWaitForDifferentThingsShareNoConnection() throws Exception {
    var calls =
        together(
            () ->
                List.of(
                    async.write(Operation.put("all", "v"), Quorum.ALL),
                    async.put("large", new byte[100_000]),
                    async.write(Operation.put("conditional", "v").ifAbsent()),
                    async.put("plain", "v"),
                    async.page("", "", 10, true),
                    async.get("k")));
    Set<Socket> connections = new HashSet<>();
    for (int i = 0; i < calls.size(); i++) {
      connections.add(node.next().connection());
    }
    assertThat(connections).hasSameSizeAs(calls);
  }

  @Test
  void laterWriteOfAKeyWaitsForTheRetryOfAnEarlierOneAndGetsItsSlot() throws Exception {
    async.put("k", "first");
    async.batch(List.of(Operation.delete("other"), Operation.delete("k")), Quorum.DEFAULT);
    async.deletePrefix("k", Quorum.DEFAULT);
    async.put("k2", "last");
    Pending lost = node.next();
    lost.connection().close();
    Pending retry = node.next();
    assertThat(retry.headers()).isEqualTo(lost.headers());
    retry.confirm();
    Pending batch = node.next();
    assertThat(batch.line()).startsWith("POST /v1/batch");
    assertThat(batch.headers().get("Idempotency-Key")).contains(" slot=0 seq=2 ");
    batch.confirm();
    Pending prefix = node.next();
    assertThat(prefix.line()).startsWith("DELETE");
    prefix.respond(200, ManualNode.KEEP_ALIVE, "{'deleted':0,'next':null}");
    assertThat(node.next().body()).isEqualTo("last");
  }

  @Test
  void cancelledCallsAreNeverSent() throws Exception {
    together(
        () ->
            async.put("a", "cancelled").cancel(false)
                && async.increment("b", 1, Quorum.DEFAULT).cancel(false));
    Pending marker = assertNothingElseIsSent();
    async.put("marker", "cancelled").cancel(false);
    marker.confirm();
    assertNothingElseIsSent();
  }

  @Test
  void requestsBehindAClosingResponseAreResentWithoutDoubt() throws Exception {
    var puts = together(() -> List.of(async.put("a", "v"), async.put("b", "v")));
    Pending first = node.next();
    node.next();
    String refusal = "{'status':403,'detail':'forbidden','outcome':'not_applied'}";
    first.respond(403, "connection: close\r\n", refusal);
    node.next().respond(403, "connection: close\r\n", refusal);
    puts.forEach(put -> assertThatThrownBy(put::join).hasCauseInstanceOf(RejectedException.class));
  }

  @Test
  void writeWithoutAKeyIsNotResentBehindAThrottledRefusal() throws Exception {
    try (QuorateClient keyless =
        QuorateClient.builder(node.url()).withoutIdempotencyKeys().build()) {
      var puts =
          together(
              () -> Map.of("a", keyless.async().put("a", "a"), "b", keyless.async().put("b", "b")));
      Pending first = node.next();
      Pending second = node.next();
      first.respond(
          401,
          "connection: close\r\n",
          "{'status':401,'detail':'unknown token','outcome':'not_applied'}");
      assertThatThrownBy(Objects.requireNonNull(puts.get(second.body()))::join)
          .hasCauseInstanceOf(UnknownOutcomeException.class);
      assertNothingElseIsSent();
    }
  }

  @Test
  void oneDeadConnectionDiscardsTheIdleOnes() throws Exception {
    var read = async.get("k");
    node.next().respondAbsent();
    read.join();
    var put = async.put("k", "v");
    Pending lost = node.next();
    List<Socket> old = node.connections();
    lost.connection().close();
    node.next().confirm();
    put.join();
    CompletableFuture.runAsync(() -> client.page("", "", 1, true));
    async.get("k");
    assertThat(old).doesNotContain(node.next().connection(), node.next().connection());
  }

  @Test
  void timeoutEndsSentAndWaitingWrites() throws Exception {
    try (QuorateClient brief =
        QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(1)).build()) {
      var sent = brief.async().put("k", "v");
      var waiting = brief.async().put("k", "v");
      assertThatThrownBy(sent::join).hasCauseInstanceOf(QuorateException.class);
      assertThatThrownBy(waiting::join).hasCauseInstanceOf(QuorateException.class);
    }
  }

  @Test
  void interruptOfAPipelinedWriteLeavesItsOutcomeUnknown() throws Exception {
    var read = async.get("k");
    Pending held = node.next();
    FutureTask<Boolean> put =
        new FutureTask<>(
            () -> {
              assertThatThrownBy(() -> client.put("k", "v"))
                  .isInstanceOf(UnknownOutcomeException.class)
                  .hasMessageContaining("interrupted");
              return Thread.interrupted();
            });
    Thread thread = Threads.daemon("test", put);
    thread.start();
    node.next();
    thread.interrupt();
    assertThat(put.get()).isTrue();
    held.respondAbsent();
    assertThat(read.join()).isEmpty();
  }

  @Test
  void writerWaitsWhileItsOpenCallsFillTheBudget() {
    node.started = new CompletableFuture<>();
    byte[] value = new byte[17 << 20];
    async.put("a", value);
    // Only a call that has to wait notices the interrupt.
    Thread.currentThread().interrupt();
    var read = async.get("a");
    var second = async.put("b", value);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(second).isCompletedExceptionally();
    assertThat(read).isNotDone();
    client.close();
    node.started.complete(null);
  }

  @Test
  void writesOfCallbacksOnDifferentThreadsKeepTheirOrder() throws Exception {
    Callbacks callbacks = new ClientThreads().callbacks();
    Runnable second = () -> async.put("k", "second");
    CompletableFuture.runAsync(
            () -> {
              async.put("k", "first");
              CompletableFuture.runAsync(second, callbacks).join();
            },
            callbacks)
        .get();
    Pending first = node.next();
    // The JVM's first assertion can take longer than an attempt, so it comes after both requests.
    assertNothingElseIsSent();
    assertThat(first.body()).isEqualTo("first");
  }

  @Test
  void callbackMayWaitForAnotherCall() throws Exception {
    var read = async.put("k", "v").thenApply(written -> async.get("k").join());
    node.next().confirm();
    node.next().respondAbsent();
    assertThat(read.get()).isEmpty();
  }

  @Test
  void updatesThatFillTheirGroupMayWaitForAnotherJob() throws Exception {
    try (FakeNode empty = new FakeNode().then(404, "{'detail':'absent','code':'no_such_key'}");
        QuorateClient nesting = QuorateClient.connect(empty.url())) {
      empty.when(request -> !request.header("Idempotency-Key").isEmpty(), 200, FakeNode.WRITTEN);
      // The refusal turns each increment into an update, which is a job.
      empty.when(
          request -> request.body().contains("\"add\""),
          409,
          "{'detail':'no number','code':'not_a_number','outcome':'not_applied'}");
      Phaser allRunning = new Phaser(Pipelines.EXCLUSIVE_CAPACITY);
      Function<Optional<KeyValue>, byte[]> function =
          absent -> {
            allRunning.arriveAndAwaitAdvance();
            return new byte[] {
              nesting.async().increment("id", 1, Quorum.DEFAULT).join().byteValue()
            };
          };
      var updates =
          IntStream.range(0, Pipelines.EXCLUSIVE_CAPACITY)
              .mapToObj(i -> nesting.async().update("k" + i, function, Quorum.DEFAULT))
              .toList();
      for (var update : updates) {
        assertThat(update.get()).containsExactly(1);
      }
    }
  }

  @Test
  void updateMayWriteWhileWaitingWritesFillTheBudget() throws Exception {
    byte[] value = new byte[17 << 20];
    CompletableFuture<Boolean> submitted = new CompletableFuture<>();
    async.update(
        "k",
        absent -> {
          submitted.complete(async.put("other", value).cancel(false));
          return new byte[0];
        },
        Quorum.DEFAULT);
    async.put("k", value);
    node.next().respondAbsent();
    assertThat(submitted.get()).isTrue();
  }

  @Test
  void blockedCallbacksDoNotHoldUpOthers() throws Exception {
    Callbacks callbacks = new ClientThreads().callbacks();
    CountDownLatch running = new CountDownLatch(100);
    CompletableFuture<Void> released = new CompletableFuture<>();
    for (int i = 0; i < 100; i++) {
      callbacks.execute(
          () -> {
            running.countDown();
            released.join();
          });
    }
    running.await();
    released.complete(null);
  }

  @Test
  void closeLetsASentWriteEndAndRefusesTheRest() throws Exception {
    var sent = async.put("k", "v");
    var waiting = async.put("k", "v");
    Pending request = node.next();
    Thread closing = new Thread(client::close);
    closing.start();
    while (closing.getState() != Thread.State.TIMED_WAITING) {
      Thread.onSpinWait();
    }
    request.confirm();
    assertThat(sent.join().acks()).isOne();
    assertThatThrownBy(waiting::join).hasRootCauseMessage("the client is closed");
    assertThatThrownBy(async.get("k")::join).hasRootCauseMessage("the client is closed");
  }
}
