package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of writes that wait for their condition. */
final class WaitMutants {

  private WaitMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "the last waiter goes first",
            Invariant.WAIT_ORDER,
            "QueuedWrite.java",
            "write -> write.ticket",
            "write -> -write.ticket"),
        Mutant.of(
            "a waiter for two keys checks only one line",
            Invariant.WAIT_ORDER,
            "WaitLines.java",
            "for (Requirement required : Objects.requireNonNull(write.line).requirements) {",
            "for (Requirement required : write.line.requirements.subList(0, 1)) {"),
        Mutant.of(
            "a waiter that polls loses its place",
            Invariant.WAIT_ORDER,
            "WriteQueue.java",
            "write.options.ticket() == 0 ?",
            "write.options.ticket() >= 0 ?"),
        Mutant.of(
            "no place is reserved for a waiter",
            Invariant.WAIT_ORDER,
            "WriteQueue.java",
            "queued.moveTo(write, State.RESERVED);",
            "queued.moveTo(write, State.ENDED);"),
        Mutant.of(
            "a write takes an expired key ahead of a waiter",
            Invariant.WAIT_ORDER,
            "Dispatcher.java",
            "change -> lines.involves(change.key())",
            "change -> false"),
        Mutant.of(
            "a delete wakes no waiter",
            Invariant.WAIT_ORDER,
            "Dispatcher.java",
            "leader.writes().setAppendListener(key -> onAppended(key, leader));",
            ""),
        Mutant.of(
            "a woken waiter that cannot go wakes no further one",
            Invariant.WAIT_ORDER,
            "WaitLines.java",
            "toCheck.add(line.wokenBy);",
            ""),
        Mutant.of(
            "if_value: a write of the value wakes no waiter",
            Invariant.WAIT_ORDER,
            "Trigger.java",
            ", value(key, ByteBuffer.wrap(value))",
            ""),
        Mutant.of(
            "if_value: a waiter that has replaced a value is revoked",
            Invariant.ABANDONED_WAITS,
            "WaitingWrite.java",
            "&& change.condition().equals(ABSENT)",
            ""),
        Mutant.of(
            "the first waiter of a group leaves the others asleep",
            Invariant.WAIT_ORDER,
            "WaitLines.java",
            "candidates.add(successor);",
            ""),
        Mutant.of(
            "the end of a reservation wakes no waiter",
            Invariant.WAIT_ORDER,
            "WaitLines.java",
            "if (contested) {",
            "if (line == null) {"),
        Mutant.of(
            "a write that does not wait passes a reserved place",
            Invariant.WAIT_ORDER,
            "Dispatcher.java",
            "&& lines.anyClaims()",
            "&& request == null"),
        Mutant.of(
            "a last attempt passes an earlier waiter",
            Invariant.WAIT_ORDER,
            "Dispatcher.java",
            "if (line.unmet(leader.store()) != null) {",
            "if (line != null) {"),
        Mutant.of(
            "a disconnected waiter stays queued",
            Invariant.ABANDONED_WAITS,
            "WriteQueue.java",
            "write.abandoned = true; withdraw(write);",
            "write.abandoned = true;"),
        Mutant.of(
            "a waiter that disconnects after its turn keeps the key",
            Invariant.ABANDONED_WAITS,
            "WriteQueue.java",
            "if (write.mustBeRevoked()) {",
            "if (write == null) {"),
        Mutant.of(
            "a waiter with an idempotency key is revoked",
            Invariant.ABANDONED_WAITS,
            "WaitingWrite.java",
            "request.idempotency() == null &&",
            ""),
        Mutant.of(
            "revoking a waiter deletes the next holder",
            Invariant.CONDITIONS,
            "WaitingWrite.java",
            "new Condition(created, null)",
            "Condition.NONE"),
        Mutant.of(
            "the queue takes any number of waiters",
            Invariant.LIMITS,
            "QueuedWrites.java",
            "places + waiting.keys.size() > limits.queuedWrites()",
            "places < 0"));
  }
}
