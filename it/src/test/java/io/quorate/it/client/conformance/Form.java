package io.quorate.it.client.conformance;

import io.quorate.client.AsyncClient;
import io.quorate.client.QuorateClient;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;

/** Which of its two methods for a call the client is given. */
enum Form {
  BLOCKING,
  ASYNC;

  /** An interrupt cancels the future, as it would end the blocking call. */
  <T> T call(
      QuorateClient client,
      Function<QuorateClient, T> blocking,
      Function<AsyncClient, CompletableFuture<T>> async)
      throws Throwable {
    if (this == BLOCKING) {
      return blocking.apply(client);
    }
    CompletableFuture<T> future = async.apply(client.async());
    try {
      return future.get();
    } catch (ExecutionException failed) {
      throw Objects.requireNonNull(failed.getCause());
    } catch (InterruptedException cancelled) {
      future.cancel(false);
      throw cancelled;
    }
  }
}
