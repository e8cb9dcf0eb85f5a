package io.quorate.core.sim.mutants;

import io.quorate.core.sim.checks.InvariantViolation.Invariant;
import io.quorate.mutant.Mutant;
import java.util.List;

/** Faults in lists of independent writes. */
final class ListMutants {

  private ListMutants() {}

  static List<Mutant> all() {
    return List.of(
        Mutant.of(
            "an item of a list passes a skipped one",
            Invariant.LISTS,
            "WriteLists.java",
            "fits && !follows &&",
            "fits &&"),
        Mutant.of(
            "a skipped item of a list stops other keys",
            Invariant.LISTS,
            "WriteLists.java",
            " && skippedKeys.contains(item.key());",
            ";"),
        Mutant.of(
            "an add in a list ignores the earlier ones",
            Invariant.LISTS,
            "WriteLists.java",
            "earlier.amount() + amount",
            "amount"),
        Mutant.of(
            "an add in a list drops the expiry of an earlier one",
            Invariant.LISTS,
            "WriteLists.java",
            "|| previous.ttlMillis() != Change.KEEP_TTL",
            ""),
        Mutant.of(
            "a list is refused because of one add",
            Invariant.LISTS,
            "WriteLists.java",
            "total.refusal(newest) == null &&",
            ""),
        Mutant.of(
            "a list is refused because the store is nearly full",
            Invariant.LISTS,
            "WriteLists.java",
            "boolean fits = certainlyFits(list);",
            "boolean fits = true;"),
        Mutant.of(
            "a list writes a lease that has keys",
            Invariant.LISTS,
            "WriteLists.java",
            " || detachments.mayHaveKeys(item.key())",
            ""),
        Mutant.of(
            "a list does not report what it has skipped",
            Invariant.ONLY_WHAT_WAS_WRITTEN,
            "WriteRequest.java",
            " || !skippedItems().isEmpty()",
            ""),
        Mutant.of(
            "a list is skipped although the store has space",
            Invariant.LISTS,
            "WriteLists.java",
            "boolean fits = certainlyFits(list);",
            "boolean fits = storeBytes > 10_000;"),
        Mutant.of(
            "a write overtakes part of a list",
            Invariant.SERIALIZABLE,
            "VisibilityOrder.java",
            "blocker = pendingList(write);",
            "blocker = write.reads().all().isEmpty() ? null : pendingList(write);"),
        Mutant.of(
            "a condition sees part of a list",
            Invariant.SOURCES_SURVIVE,
            "VisibilityOrder.java",
            "blocker = pendingList(write);",
            "blocker = write.reads().all().isEmpty() ? pendingList(write) : null;"),
        Mutant.of(
            "a write overtakes a list along with the write before it",
            Invariant.SERIALIZABLE,
            "VisibilityOrder.java",
            "previous.isTransaction() ? List.of() : previous.earlierLists",
            "List.of()"),
        Mutant.of(
            "a list takes back what a waiter waits for",
            Invariant.LISTS,
            "WriteLists.java",
            "turns.add(item.key());",
            ""),
        Mutant.of(
            "a list yields to a waiter whose condition it has not met",
            Invariant.LISTS,
            "WriteLists.java",
            " && mayMeetCondition(selected, before, applied.size())",
            ""),
        Mutant.of(
            "a list with a withdrawn item counts as a retry of any other",
            Invariant.IDEMPOTENCY,
            "ListDigests.java",
            "return retry.repeats(stored);",
            "return true;"),
        Mutant.of(
            "a retry of a list may not withdraw an item",
            Invariant.IDEMPOTENCY,
            "ItemDigests.java",
            "items[i] != WITHDRAWN && ",
            ""),
        Mutant.of(
            "receipts of lists and other writes fill a full store",
            Invariant.LIMITS,
            "ReceiptReserve.java",
            "store.sizeBytes() + bytes - reserveBytes <= limitBytes",
            "true"),
        Mutant.of(
            "a watch takes a list for a batch",
            Invariant.WATCHED,
            "Backlog.java",
            "attributes.listed() ? 0 : ",
            ""));
  }
}
