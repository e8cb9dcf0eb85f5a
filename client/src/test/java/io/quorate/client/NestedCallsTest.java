package io.quorate.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.quorate.client.thread.ClientThreads;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Asynchronous updates whose functions wait for other asynchronous calls. */
@Timeout(60)
final class NestedCallsTest {
  private static final byte[] VALUE = {1};

  private final FakeNode node =
      new FakeNode().then(404, "{'detail':'absent','code':'no_such_key'}");
  private final QuorateClient client =
      QuorateClient.builder(node.url()).timeout(Duration.ofSeconds(3)).build();
  private final AsyncClient async = client.async();

  NestedCallsTest() {
    node.when(request -> !request.header("Idempotency-Key").isEmpty(), 200, FakeNode.WRITTEN);
  }

  @AfterEach
  void close() {
    client.close();
    node.close();
  }

  private CompletableFuture<byte[]> nest(int levels) {
    return async.update(
        "k", absent -> levels == 1 ? VALUE : nest(levels - 1).join(), Quorum.DEFAULT);
  }

  @Test
  void endlessNestingIsRefused() {
    assertThat(nest(10).join()).isEqualTo(VALUE);
    assertThatThrownBy(nest(Integer.MAX_VALUE)::join)
        .rootCause()
        .hasMessageContaining("nested more than");
  }

  /** Makes a call as a callback does. */
  private static <T> CompletableFuture<T> inCallback(Supplier<CompletableFuture<T>> call) {
    return CompletableFuture.supplyAsync(call, new ClientThreads().callbacks())
        .thenCompose(Function.identity());
  }

  @Test
  @Tag("slow")
  void functionThatWaitsForAWriteBehindItselfFails() {
    var update =
        inCallback(
            () ->
                async.update(
                    "k",
                    absent -> {
                      inCallback(() -> async.put("k", "behind")).join();
                      return VALUE;
                    },
                    Quorum.DEFAULT));
    assertThatThrownBy(update::join)
        .rootCause()
        .isInstanceOf(UnavailableException.class)
        .hasMessageContaining("whose function has not returned");
    inCallback(() -> async.put("k", "later")).join();
    assertThat(node.requests()).extracting(FakeNode.Received::body).containsExactly("", "later");
  }
}
