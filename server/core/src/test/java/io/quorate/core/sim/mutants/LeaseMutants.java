package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Mutants of the rules that tie keys to their leases. */
final class LeaseMutants {

  private LeaseMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "leased keys stay when their lease expires",
            Invariant.LEASE_ENDS_KEYS,
            "Expirer.java",
            "new ArrayList<>(store.leases().keys(key));",
            "new ArrayList<>();"),
        Mutant.of(
            "leased keys stay when their lease is deleted",
            Invariant.LEASE_ENDS_KEYS,
            "Leases.java",
            "changes.add(Change.of(Operation.Basic.UPDATE, key, Condition.NONE));",
            ""),
        Mutant.of(
            "leased keys are deleted ahead of their lease",
            Invariant.LEASE_KEEPS_KEYS,
            "Expirer.java",
            "MAX_PER_WRITE = Leases.MAX_KEYS + 1;",
            "MAX_PER_WRITE = 1;"),
        Mutant.of(
            "leased keys are deleted with their previous lease",
            Invariant.LEASE_KEEPS_KEYS,
            "LeaseIndex.java",
            "slots.remove(slot);",
            "if (!(now instanceof Entry.Leased)) { slots.remove(slot); }"),
        Mutant.of(
            "leased keys need no lease",
            Invariant.LEASE_ENDS_KEYS,
            "Change.java",
            "Leases.checkIsLease(key, entry)",
            "null"),
        Mutant.of(
            "leased keys do not wait for the creation of their lease",
            Invariant.LEASE_ENDS_KEYS,
            "Barriers.java",
            "if (change.reads()) {",
            "if (change.reads() && !(change.operation() instanceof io.quorate.core.kv.Operation.RequireLease)) {"),
        Mutant.of(
            "leased keys whose detachment is pending do not delay an expiry",
            Invariant.LEASE_ENDS_KEYS,
            "AppendedWrites.java",
            "read.addAll(Change.dependingOn(detachments.from(lease)));",
            ""),
        Mutant.of(
            "leased keys whose detachment is pending do not delay a delete",
            Invariant.LEASE_ENDS_KEYS,
            "Leases.java",
            "List.of(write.key()) : detached",
            "List.of(write.key()) : List.of()"),
        Mutant.of(
            "leased keys return if only a renewal of the next lease survives",
            Invariant.LEASE_ENDS_KEYS,
            "Leases.java",
            "List.of(write.key()) : detached",
            "List.of() : detached"),
        Mutant.of(
            "leased keys that w=0 has detached return into the next lease",
            Invariant.LEASE_ENDS_KEYS,
            "Detachments.java",
            "newestWithoutQuorum = write.get(write.size() - 1).version();",
            ""),
        Mutant.of(
            "leased keys are revived by a put of their expired lease",
            Invariant.LEASE_ENDS_KEYS,
            "Expirer.java",
            "|| detachments.mayHaveKeys(change.key())",
            ""),
        Mutant.of(
            "leased keys may have a lease without a time to live",
            Invariant.LEASE_ENDS_KEYS,
            "Leases.java",
            "countAfter(write.key(), growth) <= 0",
            "true"),
        Mutant.of(
            "leased keys are detached by ttl=keep",
            Invariant.LEASE_ENDS_KEYS,
            "Change.java",
            "newest == null ? null : newest.lease()",
            "null"),
        Mutant.of(
            "leased keys are read after their lease has expired",
            Invariant.LEASE_ENDS_KEYS,
            "Presence.java",
            " || store.outages().hasExpired(lease, timeMillis)",
            ""),
        Mutant.of(
            "leased keys satisfy conditions after their lease has expired",
            Invariant.LEASE_ENDS_KEYS,
            "Expirer.java",
            "Key lease = store.leaseOf(key);",
            "Key lease = null;"),
        Mutant.of(
            "leased keys expire with the quorum of their lease alone",
            Invariant.LEASE_ENDS_KEYS,
            "Proposer.java",
            "Math.max(required, quorumFor(",
            "Math.max(0, quorumFor("),
        Mutant.of(
            "leased keys lose their lease in a snapshot",
            Invariant.ONLY_WHAT_WAS_WRITTEN,
            "Entry.java",
            "return Attributes.leased(required, lease);",
            "return Attributes.NONE;"));
  }
}
