package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.state.Deadlines;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes whose condition or add fails because of a pending write. The pending write may still be
 * lost, so they are refused only once it is confirmed, or a newer write of its key for which they
 * fail too. They will never be applied, so their values are not kept. Owned by {@link Leader}.
 */
final class UnmetConditions {

  /** One write that awaits its refusal. */
  private final class Unmet {
    private final Change change;

    /** The refusal for the entry that was seen. */
    private final Refusal seenRefusal;

    /** The number of the change whose condition failed, counted from 1. */
    private final int changeNumber;

    private final long seenVersion;
    private final Waiter waiter;
    private final Deadlines.Handle deadline;

    Unmet(WriteRequest request, int changeNumber, long seenVersion, Refusal seenRefusal) {
      Change failed = request.changes().get(changeNumber - 1);
      this.change = Change.of(failed.operation(), failed.key(), failed.condition());
      this.seenRefusal = seenRefusal;
      this.changeNumber = failed.reportedNumber(changeNumber);
      this.seenVersion = seenVersion;
      this.waiter = request.waiter();
      this.deadline = deadlines.add(request.deadlineNanos(), this);
    }
  }

  private final Store store;

  /** Each key's writes in order of arrival, so that their seen versions never decrease. */
  private final Map<Key, Set<Unmet>> byKey = new HashMap<>();

  private final Deadlines<Unmet> deadlines = new Deadlines<>();

  UnmetConditions(Store store) {
    this.store = store;
  }

  int size() {
    return deadlines.size();
  }

  /**
   * Defers the write's refusal until the pending write is confirmed.
   *
   * @param changeNumber of the change whose condition failed, counted from 1
   * @param seenVersion of the pending write that the condition saw
   */
  void add(WriteRequest request, int changeNumber, long seenVersion, Refusal refusal) {
    Unmet unmet = new Unmet(request, changeNumber, seenVersion, refusal);
    byKey.computeIfAbsent(unmet.change.key(), first -> new LinkedHashSet<>()).add(unmet);
  }

  /** Refuses the writes whose failure this confirmed mutation makes certain. */
  void onConfirmed(Mutation mutation) {
    Set<Unmet> ofKey = byKey.isEmpty() ? null : byKey.get(mutation.key());
    if (ofKey == null) {
      return;
    }
    List<Unmet> reached = new ArrayList<>();
    for (Unmet unmet : ofKey) {
      if (unmet.seenVersion > mutation.version()) {
        break;
      }
      reached.add(unmet);
    }
    Entry current = store.confirmed(mutation.key());
    for (Unmet unmet : reached) {
      Refusal refusal = unmet.change.refusal(current);
      if (refusal != null) {
        refuse(unmet, refusal);
      } else if (unmet.seenVersion == mutation.version()) {
        refuse(unmet, unmet.seenRefusal);
      }
    }
  }

  /** Refuses the writes whose deadline has passed. */
  void expire(long nowNanos) {
    refuseDue(
        nowNanos,
        Refusal.Kind.CONDITION_UNCERTAIN,
        "whether the condition holds depends on a write of the key that was not confirmed in time");
  }

  /** Refuses every write, because this node will never know the outcome. */
  void abandon(String why) {
    refuseDue(Long.MAX_VALUE, Refusal.Kind.NOT_LEADING, why);
  }

  private void refuseDue(long nowNanos, Refusal.Kind kind, String why) {
    @Nullable Unmet due = deadlines.due(nowNanos);
    while (due != null) {
      refuse(due, new Refusal(kind, why));
      due = deadlines.due(nowNanos);
    }
  }

  private void refuse(Unmet unmet, Refusal refusal) {
    deadlines.remove(unmet.deadline);
    Set<Unmet> ofKey = byKey.get(unmet.change.key());
    if (ofKey != null && ofKey.remove(unmet) && ofKey.isEmpty()) {
      byKey.remove(unmet.change.key());
    }
    unmet.waiter.refused(refusal.forChange(unmet.changeNumber));
  }
}
