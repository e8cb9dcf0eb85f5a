package io.quorate.client;

import io.quorate.client.http.Threads;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * The calls of a {@link QuorateClient}, returning futures. Up to 64 run at once, in no particular
 * order, and 10,000 more may wait for up to the client's timeout.
 *
 * <p>Cancelling a future keeps a waiting call from starting. A call that has started runs to its
 * end.
 */
public final class AsyncClient {
  private static final int MAX_RUNNING = 64;
  private static final int MAX_WAITING = 10_000;

  private final QuorateClient client;
  private final ThreadPoolExecutor threads =
      new ThreadPoolExecutor(
          MAX_RUNNING,
          MAX_RUNNING,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(MAX_WAITING),
          task -> Threads.daemon("call", task));

  AsyncClient(QuorateClient client) {
    this.client = client;
    threads.allowCoreThreadTimeOut(true);
  }

  public CompletableFuture<WriteResult> put(String key, byte[] value) {
    return write(Operation.put(key, value));
  }

  public CompletableFuture<WriteResult> put(String key, String value) {
    return submit(() -> client.put(key, value));
  }

  public CompletableFuture<WriteResult> delete(String key) {
    return submit(() -> client.delete(key));
  }

  public CompletableFuture<WriteResult> write(Operation operation) {
    return submit(() -> client.write(operation));
  }

  public CompletableFuture<WriteResult> write(Operation operation, Quorum quorum) {
    return submit(() -> client.write(operation, quorum));
  }

  public CompletableFuture<Long> deletePrefix(String prefix, Quorum quorum) {
    return submit(() -> client.deletePrefix(prefix, quorum));
  }

  public CompletableFuture<byte[]> update(
      String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum) {
    return submit(() -> client.update(key, function, quorum));
  }

  public CompletableFuture<Long> increment(String key, long amount, Quorum quorum) {
    return submit(() -> client.increment(key, amount, quorum));
  }

  public CompletableFuture<Optional<KeyValue>> get(String key) {
    return submit(() -> client.get(key));
  }

  public CompletableFuture<Optional<KeyValue>> getFromFollower(String key) {
    return submit(() -> client.getFromFollower(key));
  }

  public CompletableFuture<Page> page(String prefix, String after, int limit, boolean values) {
    return submit(() -> client.page(prefix, after, limit, values));
  }

  public CompletableFuture<Optional<WriteStatus>> lookUp(Revision write) {
    return submit(() -> client.lookUp(write));
  }

  public CompletableFuture<Watch> watch(
      String prefix, Revision after, Consumer<List<Event>> listener) {
    return submit(() -> client.watch(prefix, after, listener));
  }

  public CompletableFuture<ClusterStatus> status() {
    return submit(() -> client.status());
  }

  public CompletableFuture<WriteResult> batch(List<Operation> operations, Quorum quorum) {
    List<Operation> copy = List.copyOf(operations);
    return submit(() -> client.batch(copy, quorum));
  }

  public CompletableFuture<Boolean> snapshot(OutputStream out) {
    return submit(() -> client.snapshot(out));
  }

  private <T> CompletableFuture<T> submit(Callable<T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    long latestStartNanos = System.nanoTime() + client.timeout().toNanos();
    try {
      threads.execute(() -> run(call, latestStartNanos, result));
    } catch (RejectedExecutionException rejected) {
      result.completeExceptionally(
          new UnavailableException(
              threads.isShutdown()
                  ? "the client is closed"
                  : MAX_WAITING + " calls are waiting already"));
    }
    return result;
  }

  private static <T> void run(
      Callable<T> call, long latestStartNanos, CompletableFuture<T> result) {
    try {
      if (System.nanoTime() - latestStartNanos > 0) {
        throw new UnavailableException("the call has waited too long behind others");
      }
      if (!result.isDone()) {
        result.complete(call.call());
      }
    } catch (Exception | Error failure) {
      result.completeExceptionally(failure);
    }
  }

  void shutDown() {
    threads.shutdown();
  }
}
