package io.quorate.core.sim;

import io.quorate.core.sim.InvariantViolation.Invariant;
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
            "fits && !follows ?",
            "fits ?"),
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
            Invariant.LISTS,
            "WriteRequest.java",
            " || !skippedItems().isEmpty()",
            ""),
        Mutant.of(
            "a watch takes a list for a batch",
            Invariant.WATCHED,
            "Backlog.java",
            "attributes.listed() ? 0 : ",
            ""));
  }
}
