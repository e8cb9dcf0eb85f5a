package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counters and transactions with refusals, lost responses and endless conflicts. */
final class BatchOutcomeTest extends AgainstFakeNode {
  private static final String VALUE = "{'key':'n','value':'4','epoch':1,'version':6}";
  private static final String REPLAYED =
      "{'epoch':1,'version':7,'acks':1,'required':1,'results':[{'key':'n','revision':'1.7','sum':5},{'key':'k','unknown':true}]}";
  private static final String NOT_A_NUMBER =
      "{'detail':'no number','code':'not_a_number','outcome':'not_applied'}";

  BatchOutcomeTest() {
    node.status = "'role':'leader','sequenced_writes':true";
  }

  private long increment(boolean async) {
    return async
        ? client.async().increment("n", 1, Quorum.DEFAULT).join()
        : client.increment("n", 1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void incrementIsOneRequest(boolean async) {
    node.then(200, REPLAYED);
    assertThat(increment(async)).isEqualTo(5);
    assertThat(node.requests())
        .map(FakeNode.Received::body)
        .containsExactly("[{\"op\":\"add\",\"key\":\"n\",\"amount\":1}]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refusedAddFallsBackToAnUpdate(boolean async) {
    node.then(409, NOT_A_NUMBER).then(200, VALUE).then(200, FakeNode.WRITTEN);
    assertThat(increment(async)).isEqualTo(5);
    assertThat(node.requests()).map(FakeNode.Received::body).hasSize(3).endsWith("", "5");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void addInDoubtNeverFallsBack(boolean async) {
    node.then(FakeNode.HANG_UP, "").then(409, NOT_A_NUMBER);
    assertThatThrownBy(() -> increment(async))
        .hasMessageContainingAll("may or may not be applied", "no number");
    assertThat(node.requests()).hasSize(2);
  }

  @Test
  void lostReadIsNotMistakenForAnAbsentKey() {
    node.then(FakeNode.HANG_UP, "").then(200, REPLAYED);
    BatchResult result = client.execute(List.of(Operation.add("n", 1), Operation.get("k")));
    assertThat(result.sum(0)).isEqualTo(5);
    assertThat(result.readsLost()).isTrue();
    assertThatThrownBy(() -> result.value(1)).isInstanceOf(IllegalStateException.class);
  }

  @Test
  void batchThatOnlyReadsIsNeverInDoubt() {
    node.then(FakeNode.HANG_UP, "").then(200, "{'results':[]}").thenProblem(412, "not_applied");
    assertThatThrownBy(() -> client.execute(List.of(Operation.check("k"))))
        .isInstanceOf(ConditionFailedException.class);
  }

  @Test
  void endlessConflictsBackOffAndEndAtTheTimeout() {
    node.thenProblem(412, "not_applied").when(request -> request.body().isEmpty(), 200, VALUE);
    try (QuorateClient brief =
        QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(1)).build()) {
      assertThatThrownBy(
              () ->
                  brief.transact(
                      tx -> {
                        tx.delete("other");
                        return tx.get("n");
                      }))
          .isInstanceOf(ConditionFailedException.class)
          .hasMessageEndingWith("the key n");
    }
    assertThat(node.requests()).hasSizeLessThan(30);
  }
}
