package io.quorate.client;

import io.quorate.client.call.Calls;
import io.quorate.client.call.Dispatcher;
import java.io.OutputStream;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The calls of a {@link QuorateClient}, returning futures. Thread-safe.
 *
 * <p>One thread's writes of a key are applied in the order of its calls. A method blocks while too
 * many calls are open. Callbacks may block, throw and call the client.
 *
 * <p>Once a future is cancelled, its call sends nothing more. A write that has already been sent
 * may still be applied.
 */
public final class AsyncClient {
  private final QuorateClient client;
  private final Calls calls;
  private final Dispatcher dispatcher;

  AsyncClient(QuorateClient client, Calls calls, Dispatcher dispatcher) {
    this.client = client;
    this.calls = calls;
    this.dispatcher = dispatcher;
  }

  public CompletableFuture<WriteResult> put(String key, byte[] value) {
    return write(Operation.put(key, value));
  }

  public CompletableFuture<WriteResult> put(String key, String value) {
    return write(Operation.put(key, value));
  }

  public CompletableFuture<WriteResult> delete(String key) {
    return write(Operation.delete(key));
  }

  public CompletableFuture<WriteResult> write(Operation operation) {
    return write(operation, Quorum.DEFAULT);
  }

  public CompletableFuture<WriteResult> write(Operation operation, Quorum quorum) {
    return dispatcher.submit(() -> calls.write(operation, quorum));
  }

  public CompletableFuture<Long> deletePrefix(String prefix, Quorum quorum) {
    return dispatcher.submitJob(/* keys= */ null, () -> client.deletePrefix(prefix, quorum));
  }

  public CompletableFuture<byte[]> update(
      String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum) {
    return dispatcher.submitFunction(List.of(key), () -> client.update(key, function, quorum));
  }

  public CompletableFuture<Long> increment(String key, long amount, Quorum quorum) {
    return dispatcher.submit(
        () -> calls.add(key, amount, quorum), () -> client.incrementByUpdate(key, amount, quorum));
  }

  /**
   * The function may write any key, so it runs after the thread's earlier writes, and before its
   * later ones.
   */
  public <T extends @Nullable Object> CompletableFuture<T> transact(
      Function<Transaction, T> function, Quorum quorum) {
    return dispatcher.submitFunction(/* keys= */ null, () -> client.transact(function, quorum));
  }

  public CompletableFuture<BatchResult> execute(List<Operation> operations, Quorum quorum) {
    return dispatcher.submit(() -> calls.execute(operations, quorum));
  }

  public CompletableFuture<Map<String, KeyValue>> getAll(Collection<String> keys) {
    return keys.isEmpty()
        ? CompletableFuture.completedFuture(Map.of())
        : dispatcher.submit(() -> calls.getAll(keys));
  }

  public CompletableFuture<Optional<KeyValue>> get(String key) {
    return dispatcher.submit(() -> calls.get(key));
  }

  public CompletableFuture<Optional<KeyValue>> getFromFollower(String key) {
    return dispatcher.submit(() -> calls.getFromFollower(key));
  }

  public CompletableFuture<Page> page(String prefix, String after, int limit, boolean values) {
    return dispatcher.submit(() -> Listing.pageCall(calls, prefix, after, limit, values));
  }

  public CompletableFuture<ListingPage> page(Listing listing) {
    return dispatcher.submit(() -> listing.pageCall(calls));
  }

  public CompletableFuture<Long> count(Listing listing) {
    return dispatcher.submit(() -> listing.countCall(calls));
  }

  public CompletableFuture<Optional<WriteStatus>> lookUp(Revision write) {
    return dispatcher.submit(() -> calls.lookUp(write));
  }

  public CompletableFuture<Watch> watch(
      String prefix, Revision after, Consumer<List<Event>> listener) {
    return dispatcher.submitJob(List.of(), () -> client.watch(prefix, after, listener));
  }

  public CompletableFuture<ClusterStatus> status() {
    return dispatcher.submitJob(List.of(), () -> client.status());
  }

  public CompletableFuture<WriteResult> batch(List<Operation> operations, Quorum quorum) {

    return dispatcher.submit(() -> calls.batch(operations, quorum));
  }

  public CompletableFuture<Boolean> snapshot(OutputStream out) {
    return dispatcher.submitJob(List.of(), () -> client.snapshot(out));
  }
}
