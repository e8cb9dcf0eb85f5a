package io.quorate.loadgen.history;

import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Records the requests of clients and their answers, from any number of threads at once. All times
 * come from one monotonic clock: a client takes {@link #now} before it sends, and records when the
 * answer has come.
 */
public final class History {

  private final long originNanos = System.nanoTime();
  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  /** Nanoseconds since this history began. */
  public long now() {
    return System.nanoTime() - originNanos;
  }

  /**
   * Adds a write that was answered or never will be. It ends now, unless its outcome is unknown.
   */
  public void write(
      long invokedNanos,
      String node,
      String key,
      @Nullable String value,
      Outcome outcome,
      @Nullable Revision token) {
    Kind kind = value == null ? Kind.DELETE : Kind.PUT;
    long completedNanos = outcome == Outcome.UNKNOWN ? Operation.NEVER : now();
    add(new Operation(invokedNanos, completedNanos, node, "", key, kind, value, token, outcome));
  }

  /** Adds a finished operation, with times taken from {@link #now}. */
  public void add(Operation operation) {
    operations.add(operation);
  }

  /** All operations recorded so far, in the order of recording. */
  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** All keys that clients asked to write, sorted. */
  public List<String> writtenKeys() {
    return operations.stream()
        .filter(Operation::isWrite)
        .map(Operation::key)
        .distinct()
        .sorted()
        .toList();
  }
}
