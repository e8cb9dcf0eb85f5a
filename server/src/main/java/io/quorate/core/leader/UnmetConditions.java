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
 * Writes whose condition does not hold because of a pending write. That write may still be lost, so
 * they are refused only once it, or a newer one of its key, is confirmed. They will never be
 * written, so their values are not kept. Owned by {@link Leader}.
 */
final class UnmetConditions {

  /** One such write. */
  private final class Unmet {
    private final Key key;

    /** Place of the change that has the condition. */
    private final int place;

    private final long seenVersion;
    private final Waiter waiter;
    private final Deadlines.Place deadline;

    Unmet(WriteRequest asked, int place, long seenVersion) {
      this.key = asked.changes().get(place - 1).key();
      this.place = place;
      this.seenVersion = seenVersion;
      this.waiter = asked.waiter();
      this.deadline = deadlines.add(asked.deadlineNanos(), this);
    }
  }

  private final Store store;

  /**
   * For each key in the order in which they arrived, so that the versions they have seen never
   * decrease.
   */
  private final Map<Key, Set<Unmet>> byKey = new HashMap<>();

  private final Deadlines<Unmet> deadlines = new Deadlines<>();

  UnmetConditions(Store store) {
    this.store = store;
  }

  int size() {
    return deadlines.size();
  }

  /**
   * Refuses the write as soon as it may.
   *
   * @param place of the change that has the condition, from 1 on
   * @param seenVersion of the pending write that the condition saw
   */
  void add(WriteRequest asked, int place, long seenVersion) {
    Unmet unmet = new Unmet(asked, place, seenVersion);
    byKey.computeIfAbsent(unmet.key, first -> new LinkedHashSet<>()).add(unmet);
  }

  /** The mutation is confirmed: refuses all whose condition saw it, or an older one of its key. */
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
      return Refusal.unmet("the condition does not hold: there is no such key", null);
    }
    Revision token = current.revision();
    return Refusal.unmet("the condition does not hold: the key is at " + token, token);
  }

  /** Refuses those whose deadline has passed. */
  void expire(long nowNanos) {
    refuseDue(
        nowNanos,
        Refusal.Kind.CONDITION_UNCERTAIN,
        "whether the condition holds depends on a write of the key that was not confirmed in time");
  }

  /** Refuses all, because this node will not learn the outcome. */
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
    unmet.waiter.refused(refusal.at(unmet.place));
  }
}
