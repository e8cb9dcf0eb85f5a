package io.quorate.http.exchange;

import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** Responds to a request when the replica's result is available. */
public final class AsyncResponse {

  private AsyncResponse() {}

  /** Responds with the result, mapped by {@code toResponse}. */
  public static <T> void respond(
      Exchange exchange, CompletionStage<T> stage, Function<T, Response> toResponse) {
    then(exchange, stage, result -> exchange.respond(toResponse.apply(result)));
  }

  /**
   * Passes the result to {@code next}. A rejected stage means that too many such requests are
   * pending, and yields 503. Any other failure is an internal error.
   */
  public static <T> void then(Exchange exchange, CompletionStage<T> stage, Consumer<T> next) {
    CompletableFuture<T> future = stage.toCompletableFuture();
    if (future.isDone() && !future.isCompletedExceptionally()) {
      next.accept(future.join());
      return;
    }
    stage
        .thenAccept(next)
        .exceptionally(
            failure -> {
              if (isCausedBy(failure, CancellationException.class)) {
                return null; // the client has disconnected
              }
              if (isCausedBy(failure, RejectedExecutionException.class)) {
                exchange.refuse(WaitBudget.full());
              } else {
                exchange.fail(failure);
              }
              return null;
            });
  }

  /**
   * As {@link #then}, for a wait that is charged to the {@link WaitBudget}. If that is full, the
   * wait does not start, and the request gets 503.
   *
   * @param parsedBytes the heap that {@code next} retains beyond the exchange
   */
  public static <T> void afterWait(
      Exchange exchange, long parsedBytes, Supplier<CompletionStage<T>> wait, Consumer<T> next) {
    if (!exchange.waits().admits(exchange)) {
      exchange.refuse(WaitBudget.full());
      return;
    }
    CompletionStage<T> stage = wait.get();
    Runnable release = exchange.waits().charge(exchange, parsedBytes);
    then(exchange, stage.whenComplete((result, failure) -> release.run()), next);
  }

  private static boolean isCausedBy(Throwable failure, Class<? extends Throwable> type) {
    return type.isInstance(failure) || type.isInstance(failure.getCause());
  }
}
