package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the order of a connection's writes. */
final class PipelineMutants {

  private PipelineMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "pipelining: a new write passes a held one",
            Invariant.CONNECTION_ORDER,
            "Dispatcher.java",
            "|| queued.isBehindHeld(request)",
            ""),
        Mutant.of(
            "pipelining: each held write waits only for its quorum",
            Invariant.CONNECTION_ORDER,
            "HeldWrites.java",
            "if (!blocks(write.request)) {",
            "if (write != null) {"),
        Mutant.of(
            "pipelining: a write passes a throttled one",
            Invariant.CONNECTION_ORDER,
            "ThrottledWrites.java",
            "connection == 0 ? null : newestByConnection.put(connection, write)",
            "null"));
  }
}
