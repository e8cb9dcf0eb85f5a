package io.quorate.client;

import io.quorate.client.call.Item;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * One attempt of {@link QuorateClient#transact}. It remembers its reads, and holds its writes back
 * until the commit. Not thread-safe, and valid only until the function returns: later, each method
 * throws an {@link IllegalStateException}.
 */
public final class Transaction {
  private final QuorateClient client;

  /** What the cluster had when each key was first read. */
  private final Map<String, Optional<KeyValue>> reads = new LinkedHashMap<>();

  private final Map<String, Operation> writes = new LinkedHashMap<>();
  private int readRequests;
  private boolean ended;

  private Transaction(QuorateClient client) {
    this.client = client;
  }

  /**
   * Reads a key, which must then stay unchanged, or absent, for the transaction to commit. A value
   * that this transaction has written has the revision {@link Revision#NONE}.
   */
  public Optional<KeyValue> get(String key) {
    checkOpen();
    Operation written = writes.get(key);
    if (written != null) {
      return written.writtenValue();
    }
    return reads.computeIfAbsent(
        key,
        unread -> {
          readRequests++;
          return client.get(unread);
        });
  }

  /** As {@link #get} for several keys, in one request. The map omits absent keys. */
  public Map<String, KeyValue> getAll(Collection<String> keys) {
    checkOpen();
    List<String> unread =
        keys.stream().filter(key -> !reads.containsKey(key) && !writes.containsKey(key)).toList();
    if (!unread.isEmpty()) {
      readRequests++;
      Map<String, KeyValue> fetched = client.getAll(unread);
      unread.forEach(key -> reads.put(key, Optional.ofNullable(fetched.get(key))));
    }
    Map<String, KeyValue> found = new LinkedHashMap<>();
    keys.forEach(key -> get(key).ifPresent(entry -> found.put(key, entry)));
    return Collections.unmodifiableMap(found);
  }

  /** As {@link #put(String, byte[])}, with the text as UTF-8. */
  public void put(String key, String value) {
    write(Operation.put(key, value));
  }

  /** Stores the value at the commit. For a time to live or a lease, use {@link #write}. */
  public void put(String key, byte[] value) {
    write(Operation.put(key, value));
  }

  /** Deletes the key at the commit, if it exists. */
  public void delete(String key) {
    write(Operation.delete(key));
  }

  /**
   * Adds a delete, or a put with any time to live or lease. It replaces earlier writes of its key.
   *
   * @throws IllegalArgumentException for another kind of operation, one with a condition, or {@link
   *     Operation#keepTtl} after a delete of the key
   */
  public void write(Operation operation) {
    checkOpen();
    Item.Kind kind = operation.item.kind();
    if ((kind != Item.Kind.PUT && kind != Item.Kind.DELETE) || operation.item.hasCondition()) {
      throw new IllegalArgumentException(
          "a transaction takes puts and deletes without conditions; read the key instead");
    }
    writes.merge(operation.item.key(), operation, (earlier, later) -> later.replacing(earlier));
  }

  private void checkOpen() {
    if (ended) {
      throw new IllegalStateException("the transaction has ended; use it only within its function");
    }
  }

  /** Each run gives the function a new transaction. */
  static <T extends @Nullable Object> Conflicts.Attempt<T> attempts(
      QuorateClient client, Function<Transaction, T> function, Quorum quorum) {
    return new Conflicts.Attempt<T>() {
      private Set<String> written = Set.of();

      @Override
      public T run() throws ConflictException {
        Transaction transaction = new Transaction(client);
        written = transaction.writes.keySet();
        return transaction.attempt(function, quorum);
      }

      @Override
      public boolean hasWritten(String key) {
        return written.contains(key);
      }
    };
  }

  private <T extends @Nullable Object> T attempt(Function<Transaction, T> function, Quorum quorum)
      throws ConflictException {
    T result;
    try {
      result = function.apply(this);
    } catch (QuorateException failedCall) {
      throw failedCall;
    } catch (Exception | AssertionError thrown) {
      // Reads from different moments may have shown the function a state that never existed.
      writes.clear();
      try {
        commit(quorum);
      } catch (QuorateException unverified) {
        unverified.addSuppressed(thrown);
        throw unverified;
      }
      throw thrown;
    } finally {
      ended = true;
    }
    commit(quorum);
    return result;
  }

  private void commit(Quorum quorum) throws ConflictException {
    if (writes.isEmpty() && readRequests <= 1) {
      return; // One request shows one moment.
    }
    execute(toBatch(), quorum);
  }

  private void execute(List<Operation> batch, Quorum quorum) throws ConflictException {
    try {
      if (!batch.isEmpty()) {
        client.execute(batch, quorum);
      }
    } catch (ConditionFailedException failed) {
      Operation operation = batch.get(failed.index());
      String key = operation.item.key();
      boolean hasNothingToKeep = operation.item.keepsTtl() && !operation.item.failsForGood();
      if (!failed.isLeaseMissing() && !hasNothingToKeep) {
        throw new ConflictException(
            key,
            writes.containsKey(key),
            new ConditionFailedException(
                "the transaction had conflicts until its timeout, last on the key " + key, 0));
      }
      // The function may have chosen the lifetime from a stale read. Otherwise no retry helps.
      writes.clear();
      execute(toBatch(), quorum);
      if (failed.isLeaseMissing()) {
        throw failed;
      }
      throw new ConditionFailedException(
          "the key "
              + key
              + " is absent or has expired, so there is no time to live to keep; give a ttl",
          failed.index(),
          failed.code().orElse(null));
    }
  }

  /** Turns each read into a condition on the key's write, or else into a check. */
  private List<Operation> toBatch() {
    List<Operation> batch = new ArrayList<>();
    Map<String, Operation> unconditional = new LinkedHashMap<>(writes);
    reads.forEach(
        (key, read) -> {
          Operation item = writes.get(key);
          if (item == null) {
            item = Operation.check(key);
          } else {
            unconditional.remove(key);
          }
          batch.add(read.isEmpty() ? item.ifAbsent() : item.ifMatch(read.get().revision()));
        });
    // A refusal names the first failed item. Only a changed revision proves that an attempt whose
    // response was lost can never be applied, so those conditions go first.
    batch.sort(Comparator.comparing(operation -> !operation.item.failsForGood()));
    batch.addAll(unconditional.values());
    return batch;
  }
}
