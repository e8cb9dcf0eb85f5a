package io.quorate.it.support.workload;

import io.quorate.client.Revision;
import io.quorate.loadgen.history.Operation;
import io.quorate.loadgen.history.Operation.Kind;
import io.quorate.loadgen.history.Operation.Outcome;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/**
 * Records client requests and their responses. Thread-safe. All times are from one monotonic clock:
 * a client calls {@link #now} before sending, and records the operation once the response has
 * arrived.
 */
public final class History {

  private final long originNanos = System.nanoTime();
  private final Queue<Operation> operations = new ConcurrentLinkedQueue<>();

  /** Nanoseconds since this history began. */
  public long now() {
    return System.nanoTime() - originNanos;
  }

  /**
   * Adds a write that has received a response or never will. It completes now, unless its outcome
   * is unknown.
   */
  public void write(
      long invokedNanos,
      String node,
      String key,
      @Nullable String value,
      Outcome outcome,
      @Nullable Revision revision) {
    Kind kind = value == null ? Kind.DELETE : Kind.PUT;
    long completedNanos = outcome == Outcome.UNKNOWN ? Operation.NEVER : now();
    add(new Operation(invokedNanos, completedNanos, node, "", key, kind, value, revision, outcome));
  }

  /** Adds a finished operation, with times taken from {@link #now}. */
  public void add(Operation operation) {
    operations.add(operation);
  }

  /** All operations recorded so far, in the order of recording. */
  public List<Operation> operations() {
    return List.copyOf(operations);
  }

  /** All keys that clients tried to write, sorted. */
  public List<String> writtenKeys() {
    return operations.stream()
        .filter(Operation::isWrite)
        .map(Operation::key)
        .distinct()
        .sorted()
        .toList();
  }
}
