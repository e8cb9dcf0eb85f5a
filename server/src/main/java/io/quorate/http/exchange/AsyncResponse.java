package io.quorate.http.exchange;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;

/** Answers requests once the replica has their result. */
public final class AsyncResponse {

  private AsyncResponse() {}

  /** Answers with what {@code shown} makes of the result. */
  public static <T> void answer(
      Exchange exchange, CompletionStage<T> stage, Function<T, Response> shown) {
    then(exchange, stage, result -> exchange.respond(shown.apply(result)));
  }

  /**
   * Continues with the result. A rejected stage means that too many such requests wait; any other
   * failure is this node's fault.
   */
  public static <T> void then(Exchange exchange, CompletionStage<T> stage, Consumer<T> next) {
    CompletableFuture<T> known = stage.toCompletableFuture();
    if (known.isDone() && !known.isCompletedExceptionally()) {
      next.accept(known.join());
      return;
    }
    stage
        .thenAccept(next)
        .exceptionally(
            failure -> {
              if (isCancellation(failure)) {
                return null; // the client has gone
              }
              if (isRejection(failure)) {
                exchange.refuse(
                    Problem.unavailable("too many requests of this kind are waiting already"));
              } else {
                exchange.fail(failure);
              }
              return null;
            });
  }

  private static boolean isCancellation(Throwable failure) {
    return failure instanceof CancellationException
        || failure.getCause() instanceof CancellationException;
  }

  private static boolean isRejection(Throwable failure) {
    return failure instanceof RejectedExecutionException
        || failure.getCause() instanceof RejectedExecutionException;
  }
}
