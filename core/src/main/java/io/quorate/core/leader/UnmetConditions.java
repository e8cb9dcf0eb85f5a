package io.quorate.core.leader;

import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Refusal;
import io.quorate.core.data.Revision;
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
 * Writes whose condition fails because of a pending write. The pending write may still be lost, so
 * they are refused only once it, or a newer write of its key, is confirmed. They will never be
 * applied, so their values are not kept. Owned by {@link Leader}.
 */
final class UnmetConditions {

  /** One write that awaits its refusal. */
  private final class Unmet {
    private final Key key;

    /** The number of the change whose condition failed, counted from 1. */
    private final int changeNumber;

    private final long seenVersion;
    private final Waiter waiter;
    private final Deadlines.Handle deadline;

    Unmet(WriteRequest request, int changeNumber, long seenVersion) {
      this.key = request.changes().get(changeNumber - 1).key();
      this.changeNumber = changeNumber;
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
  void add(WriteRequest request, int changeNumber, long seenVersion) {
    Unmet unmet = new Unmet(request, changeNumber, seenVersion);
    byKey.computeIfAbsent(unmet.key, first -> new LinkedHashSet<>()).add(unmet);
  }

  /**
   * Refuses every write whose condition saw this confirmed mutation, or an older one of its key.
   */
  void onConfirmed(Mutation mutation) {
    Set<Unmet> ofKey = byKey.isEmpty() ? null : byKey.get(mutation.key());
    if (ofKey == null) {
      return;
    }
    List<Unmet> certain = new ArrayList<>();
    for (Unmet unmet : ofKey) {
      if (unmet.seenVersion > mutation.version()) {
        break;
      }
      certain.add(unmet);
    }
    Refusal refusal = refusal(store, mutation.key());
    certain.forEach(unmet -> refuse(unmet, refusal));
  }

  /** The refusal of a write whose condition certainly does not hold. */
  static Refusal refusal(Store store, Key key) {
    Entry current = store.confirmed(key);
    if (current == null || current.isTombstone()) {
      return Refusal.conditionUnmet("the condition does not hold: there is no such key", null);
    }
    Revision revision = current.revision();
    return Refusal.conditionUnmet(
        "the condition does not hold: the key is at " + revision, revision);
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
    Set<Unmet> ofKey = byKey.get(unmet.key);
    if (ofKey != null && ofKey.remove(unmet) && ofKey.isEmpty()) {
      byKey.remove(unmet.key);
    }
    unmet.waiter.refused(refusal.forChange(unmet.changeNumber));
  }
}
