package io.quorate.loadgen.history;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A promise that a history breaks.
 *
 * @param what the anomaly that was observed
 * @param operations that together demonstrate the anomaly
 */
public record Violation(Promise promise, String what, List<Operation> operations) {

  /** The guarantees that a history must satisfy. */
  public enum Promise {
    /** Confirmed reads and writes of a key are linearizable in the order of versions. */
    LINEARIZABLE,
    /** Within one incarnation and epoch of a node, the version of a key never decreases. */
    MONOTONIC_READS,
    /** Whatever is read was written to that key before, and has one version. */
    WRITTEN,
    /** A write with the outcome {@code not_applied} is never read. */
    NOT_APPLIED_UNSEEN,
    /** Every acknowledged write, or a newer one of its key, is in every node's final state. */
    KEPT,
    /** All nodes have the same final state. */
    CONVERGED
  }

  static Violation of(Promise promise, String what, @Nullable Operation... operations) {
    List<Operation> evidence = new ArrayList<>();
    for (Operation operation : operations) {
      if (operation != null) {
        evidence.add(operation);
      }
    }
    return new Violation(promise, what, List.copyOf(evidence));
  }

  @Override
  public String toString() {
    return operations.stream()
        .map(Objects::toString)
        .collect(Collectors.joining("\n    ", promise + ": " + what + "\n    ", ""));
  }
}
