package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.quorate.client.call.Reporter;
import io.quorate.client.cluster.Router;
import io.quorate.client.http.NodeUrl;
import io.quorate.client.thread.ClientThreads;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
final class ClientListenerTest implements ClientListener {
  private final FakeNode node = new FakeNode();
  private final List<CallReport> reports = new CopyOnWriteArrayList<>();
  private final List<Long> epochs = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> resume = new CompletableFuture<>();

  @Override
  public Object captureContext() {
    return Thread.currentThread();
  }

  /** Blocks and throws, neither of which may affect a call or a later report. */
  @Override
  public void onCall(CallReport call) {
    resume.join();
    reports.add(call);
    throw new AssertionError("thrown by the listener");
  }

  @Override
  public void onLeaderChange(String url, long epoch) {
    epochs.add(epoch);
  }

  @AfterEach
  void close() {
    node.close();
  }

  @Test
  void reportsEachCallAndEachNewLeader() {
    node.then(200, FakeNode.WRITTEN)
        .thenProblem(503, "not_applied")
        .then(200, FakeNode.WRITTEN)
        .then(404, "{'detail':'absent','code':'no_such_key'}")
        .thenProblem(412, "not_applied");
    try (QuorateClient client = QuorateClient.builder(node.url()).listener(this).build()) {
      client.delete("k");
      node.status = "'role':'leader','id':'a','epoch':2";
      client.async().put("k", "v").join();
      client.get("k");
      assertThatThrownBy(() -> client.batch(List.of(Operation.put("k", "v").ifAbsent())))
          .isInstanceOf(ConditionFailedException.class);
      client.status();
      resume.complete(true);
    }
    assertThat(reports)
        .extracting(CallReport::kind, CallReport::attempts, CallReport::outcome)
        .containsExactly(
            tuple(CallReport.Kind.DELETE, 1, CallReport.Outcome.SUCCESS),
            tuple(CallReport.Kind.PUT, 2, CallReport.Outcome.SUCCESS),
            tuple(CallReport.Kind.GET, 1, CallReport.Outcome.SUCCESS),
            tuple(CallReport.Kind.BATCH, 1, CallReport.Outcome.CONDITION_FAILED),
            tuple(CallReport.Kind.STATUS, 1, CallReport.Outcome.SUCCESS));
    assertThat(reports)
        .allSatisfy(
            report -> {
              assertThat(report.context()).contains(Thread.currentThread());
              assertThat(report.duration()).isPositive();
            });
    assertThat(epochs).containsExactly(2L);
  }

  @Test
  void requestsOfAnAsynchronousJobHaveItsCallersContext() {
    resume.complete(true);
    node.then(200, FakeNode.WRITTEN);
    node.when(
        request -> request.target().startsWith("/v1/batch"),
        409,
        "{'detail':'no number','code':'not_a_number','outcome':'not_applied'}");
    node.when(
        request -> request.target().startsWith("/v1/kv/k") && request.body().isEmpty(),
        404,
        "{'detail':'absent','code':'no_such_key'}");
    try (QuorateClient client = QuorateClient.builder(node.url()).listener(this).build()) {
      client.async().update("k", absent -> new byte[1], Quorum.DEFAULT).join();
      // The node refuses the add, so the increment falls back to an update.
      client.async().increment("k", 1, Quorum.DEFAULT).join();
    }
    assertThat(reports)
        .hasSize(5)
        .allSatisfy(report -> assertThat(report.context()).contains(Thread.currentThread()));
  }

  @Test
  void closedClientReportsNothing() {
    resume.complete(true);
    QuorateClient client = QuorateClient.builder(node.url()).listener(this).build();
    client.close();
    assertThatThrownBy(() -> client.get("k")).isInstanceOf(UnavailableException.class);
    client.close(); // waits for any thread that the call has started
    assertThat(reports).isEmpty();
  }

  @Test
  void reportsBeyondTheQueueAreDropped() {
    CompletableFuture<Boolean> blocked = new CompletableFuture<>();
    AtomicInteger delivered = new AtomicInteger();
    ClientListener slow =
        new ClientListener() {
          @Override
          public void onLeaderChange(String url, long epoch) {
            blocked.complete(true);
            resume.join();
            delivered.incrementAndGet();
          }
        };
    ClientThreads threads = new ClientThreads();
    Reporter reporter = new Reporter(slow, threads);
    var leader = new Router.Route(new NodeUrl("127.0.0.1", 1), true, 1, 0);
    reporter.onLeaderChange(leader);
    blocked.join();
    for (int i = 0; i < 66_000; i++) {
      reporter.onLeaderChange(leader);
    }
    resume.complete(true);
    threads.close(System.nanoTime() + TimeUnit.MINUTES.toNanos(1));
    assertThat(delivered).hasValue(1 + 65_536);
  }
}
