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
 * The calls of a {@link QuorateClient}, returning futures. Choose them to keep many calls in flight
 * from one thread. A future fails with the exception that the blocking call would throw.
 * Thread-safe.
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

  /** As {@link QuorateClient#put(String, byte[])}. */
  public CompletableFuture<WriteResult> put(String key, byte[] value) {
    return write(Operation.put(key, value));
  }

  /** As {@link QuorateClient#put(String, String)}. */
  public CompletableFuture<WriteResult> put(String key, String value) {
    return write(Operation.put(key, value));
  }

  /** As {@link QuorateClient#delete(String)}. */
  public CompletableFuture<WriteResult> delete(String key) {
    return write(Operation.delete(key));
  }

  /** As {@link QuorateClient#write(Operation)}. */
  public CompletableFuture<WriteResult> write(Operation operation) {
    return write(operation, Quorum.DEFAULT);
  }

  /** As {@link QuorateClient#write(Operation, Quorum)}. */
  public CompletableFuture<WriteResult> write(Operation operation, Quorum quorum) {
    return dispatcher.submit(() -> calls.write(operation, quorum));
  }

  /** As {@link QuorateClient#deletePrefix(String, Quorum)}. */
  public CompletableFuture<Long> deletePrefix(String prefix, Quorum quorum) {
    return dispatcher.submitJob(/* keys= */ null, () -> client.deletePrefix(prefix, quorum));
  }

  /** As {@link QuorateClient#update(String, Function, Quorum)}. */
  public CompletableFuture<byte[]> update(
      String key, Function<Optional<KeyValue>, byte[]> function, Quorum quorum) {
    return dispatcher.submitFunction(List.of(key), () -> client.update(key, function, quorum));
  }

  /** As {@link QuorateClient#increment(String, long, Quorum)}. */
  public CompletableFuture<Long> increment(String key, long amount, Quorum quorum) {
    return dispatcher.submit(
        () -> calls.add(key, amount, quorum), () -> client.incrementByUpdate(key, amount, quorum));
  }

  /**
   * As {@link QuorateClient#transact(Function, Quorum)}. The function may write any key, so it runs
   * after the thread's earlier writes, and before its later ones.
   */
  public <T extends @Nullable Object> CompletableFuture<T> transact(
      Function<Transaction, T> function, Quorum quorum) {
    return dispatcher.submitFunction(/* keys= */ null, () -> client.transact(function, quorum));
  }

  /** As {@link QuorateClient#execute(List, Quorum)}. */
  public CompletableFuture<BatchResult> execute(List<Operation> operations, Quorum quorum) {
    return dispatcher.submit(() -> calls.execute(operations, quorum));
  }

  /** As {@link QuorateClient#getAll(Collection)}. */
  public CompletableFuture<Map<String, KeyValue>> getAll(Collection<String> keys) {
    return keys.isEmpty()
        ? CompletableFuture.completedFuture(Map.of())
        : dispatcher.submit(() -> calls.getAll(keys));
  }

  /** As {@link QuorateClient#get(String)}. */
  public CompletableFuture<Optional<KeyValue>> get(String key) {
    return dispatcher.submit(() -> calls.get(key));
  }

  /** As {@link QuorateClient#getFromFollower(String)}. */
  public CompletableFuture<Optional<KeyValue>> getFromFollower(String key) {
    return dispatcher.submit(() -> calls.getFromFollower(key));
  }

  /** As {@link QuorateClient#page(String, String, int, boolean)}. */
  public CompletableFuture<Page> page(String prefix, String after, int limit, boolean values) {
    return dispatcher.submit(() -> Listing.pageCall(calls, prefix, after, limit, values));
  }

  /** As {@link QuorateClient#page(Listing)}. */
  public CompletableFuture<ListingPage> page(Listing listing) {
    return dispatcher.submit(() -> listing.pageCall(calls));
  }

  /** As {@link QuorateClient#count(Listing)}. */
  public CompletableFuture<Long> count(Listing listing) {
    return dispatcher.submit(() -> listing.countCall(calls));
  }

  /** As {@link QuorateClient#lookUp(Revision)}. */
  public CompletableFuture<Optional<WriteStatus>> lookUp(Revision write) {
    return dispatcher.submit(() -> calls.lookUp(write));
  }

  /** As {@link QuorateClient#watch(String, Revision, Consumer)}. */
  public CompletableFuture<Watch> watch(
      String prefix, Revision after, Consumer<List<Event>> listener) {
    return dispatcher.submitJob(List.of(), () -> client.watch(prefix, after, listener));
  }

  /** As {@link QuorateClient#status()}. */
  public CompletableFuture<ClusterStatus> status() {
    return dispatcher.submitJob(List.of(), () -> client.status());
  }

  /** As {@link QuorateClient#batch(List, Quorum)}. */
  public CompletableFuture<WriteResult> batch(List<Operation> operations, Quorum quorum) {
    return dispatcher.submit(() -> calls.batch(operations, quorum));
  }

  /**
   * As {@link QuorateClient#writeGroups(List, Quorum)}. The groups are written after the thread's
   * earlier writes, and before its later ones.
   */
  public CompletableFuture<List<WriteResult>> writeGroups(
      List<List<Operation>> groups, Quorum quorum) {
    GroupWriter writer;
    try {
      writer = new GroupWriter(client, groups, quorum);
    } catch (RuntimeException invalid) {
      return CompletableFuture.failedFuture(invalid);
    }
    return writer.start(dispatcher);
  }

  /** As {@link QuorateClient#snapshot(OutputStream)}. */
  public CompletableFuture<Boolean> snapshot(OutputStream out) {
    return dispatcher.submitJob(List.of(), () -> client.snapshot(out));
  }
}
