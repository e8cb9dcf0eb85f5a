package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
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
        .then(404, "{'detail':'no such key'}")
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
}
