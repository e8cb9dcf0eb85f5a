package io.quorate.core.sim;

import io.quorate.core.data.Revision;
import io.quorate.core.kv.Change;
import io.quorate.core.kv.Condition;
import io.quorate.core.sim.InvariantViolation.Invariant;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import org.jspecify.annotations.Nullable;

/**
 * Checks conditional writes. A write gets a version only if its condition holds for the newest
 * appended write of its key. A condition fails only once the write that violates it is confirmed,
 * or if the last attempt of a waiting write would overtake an earlier one.
 */
final class ConditionCheck {

  private final Oracle oracle;

  ConditionCheck(Oracle oracle) {
    this.oracle = oracle;
  }

  /** Checks a write before it is added to the ledger. */
  void appended(Ledger ledger, ClientWrite write, Change change) {
    Condition condition = change.condition();
    if (condition.equals(Condition.NONE)) {
      return;
    }
    oracle.events().record(SimEvent.CONDITION_HELD);

    Revision newest = newest(ledger, oracle.keys.indexOf(change.key()));
    if (!holds(condition, newest)) {
      throw new InvariantViolation(
          Invariant.CONDITIONS, write + " appended on " + condition + ", its key was at " + newest);
    }
  }

  static @Nullable Revision newest(Ledger ledger, int key) {
    ClientWrite newest = ledger.newest(key);
    if (newest != null) {
      return newest.isDelete() ? null : newest.revision;
    }
    return inherited(ledger, key);
  }

  private static @Nullable Revision inherited(Ledger ledger, int key) {
    Entry inherited = ledger.inherited(key);
    return inherited == null || inherited.isTombstone() ? null : inherited.revision();
  }

  /** Evaluated independently of the core's own implementation. */
  static boolean holds(Condition condition, @Nullable Revision revision) {
    EntityTags match = condition.match();
    EntityTags noneMatch = condition.noneMatch();
    boolean matches = match == null || containsRevision(match, revision);
    return matches && (noneMatch == null || !containsRevision(noneMatch, revision));
  }

  private static boolean containsRevision(EntityTags tags, @Nullable Revision revision) {
    return revision != null && (tags.any() || tags.revisions().contains(revision));
  }

  /** Checks a request that was refused for an unmet condition. */
  void unmet(@Nullable Ledger ledger, ClientRequest request) {
    if (ledger != null && ledger.replacedNanos < request.sentNanos) {
      throw new InvariantViolation(
          Invariant.CONDITIONS, request + " refused by a leader that had been replaced");
    }
    if (ledger == null
        || oracle.waits.mayYield(request)
        || request.changes.stream().anyMatch(change -> isCertainlyUnmet(ledger, change))) {
      return;
    }
    throw new InvariantViolation(
        Invariant.CONDITIONS, request + " refused, but no confirmed write violates its conditions");
  }

  private boolean isCertainlyUnmet(Ledger ledger, Change change) {
    int key = oracle.keys.indexOf(change.key());
    Condition condition = change.condition();
    if (!holds(condition, inherited(ledger, key))) {
      return true;
    }
    return ledger.ofKey(key).stream()
        .anyMatch(
            seen ->
                !holds(condition, seen.isDelete() ? null : seen.revision)
                    && oracle.mayBeVisible(seen));
  }
}
