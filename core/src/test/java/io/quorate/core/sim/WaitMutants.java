package io.quorate.core.sim;

import io.quorate.core.sim.InvariantViolation.Invariant;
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
            "WaitLines.java",
            "new TreeSet<>(ORDER)",
            "new TreeSet<>(ORDER.reversed())"),
        Mutant.of(
            "a waiter for two keys checks only one line",
            Invariant.WAIT_ORDER,
            "WaitLines.java",
            "next != null && i < next.keys.size();",
            "next != null && i < 0;"),
        Mutant.of(
            "a waiter that polls loses its place",
            Invariant.WAIT_ORDER,
            "WaitQueue.java",
            "return ticket;",
            "return ++lastTicket;"),
        Mutant.of(
            "no place is reserved for a waiter",
            Invariant.WAIT_ORDER,
            "WaitQueue.java",
            "moveTo(due, State.RESERVED);",
            "moveTo(due, State.ENDED);"),
        Mutant.of(
            "a write takes an expired key ahead of a waiter",
            Invariant.WAIT_ORDER,
            "WriteGate.java",
            "queue.serveBefore(request, nowNanos);",
            ""),
        Mutant.of(
            "a delete wakes no waiter",
            Invariant.WAIT_ORDER,
            "WaitQueue.java",
            "leader.setAppendListener(key -> onAppended(key, leader));",
            ""),
        Mutant.of(
            "a disconnected waiter stays queued",
            Invariant.ABANDONED_WAITS,
            "WaitQueue.java",
            "write.abandoned = true; withdraw(write);",
            "write.abandoned = true;"),
        Mutant.of(
            "a waiter that disconnects before the quorum keeps the key",
            Invariant.ABANDONED_WAITS,
            "WaitQueue.java",
            "write.applied = applied; revokeIfOrphaned(write);",
            "write.applied = applied;"),
        Mutant.of(
            "a waiter that disconnects after the quorum keeps the key",
            Invariant.ABANDONED_WAITS,
            "WaitQueue.java",
            "withdraw(write); revokeIfOrphaned(write);",
            "withdraw(write);"),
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
            "null, unchanged, 0",
            "null, Condition.NONE, 0"),
        Mutant.of(
            "the queue takes any number of waiters",
            Invariant.LIMITS,
            "WaitQueue.java",
            "places > limits.queuedWrites() ||",
            ""));
  }
}
