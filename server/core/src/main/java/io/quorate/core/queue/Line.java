package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The queued writes that have the same requirements. Whatever holds for the first holds for all, so
 * {@link WaitLines} looks only at the first.
 */
final class Line {

  static final Comparator<Line> ORDER = Comparator.comparing(Line::first, QueuedWrite.ORDER);

  final List<Requirement> requirements;

  /** Invariant: not empty while the line is in any collection. */
  final TreeSet<QueuedWrite> writes = new TreeSet<>(QueuedWrite.ORDER);

  /** The trigger that the line waits for; null unless the line is parked. */
  @Nullable Trigger parkedOn;

  /**
   * The key whose further lines are looked at after this one. Invariant: null unless a candidate.
   */
  @Nullable Key wokenBy;

  /**
   * The states that the line has had to wait for, in {@link Trigger#ORDER}. Lines with the same
   * blockers form a group. Invariant: empty exactly while the line is in no group.
   */
  List<Trigger> blockers = List.of();

  Line(List<Requirement> requirements) {
    this.requirements = requirements;
  }

  QueuedWrite first() {
    return writes.first();
  }

  boolean hasConditionOn(Key key) {
    return requirements.stream()
        .anyMatch(required -> required.key().equals(key) && !required.condition().isNone());
  }

  /** The rarest trigger of the requirements that fail for the newest entries; null if all hold. */
  @Nullable Trigger unmet(Store store) {
    Trigger rarest = null;
    for (Requirement required : requirements) {
      Trigger trigger = required.unmet(store);
      if (trigger != null && (rarest == null || Trigger.ORDER.compare(trigger, rarest) < 0)) {
        rarest = trigger;
      }
    }
    return rarest;
  }
}
