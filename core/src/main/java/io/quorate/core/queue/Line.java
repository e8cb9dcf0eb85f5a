package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.kv.Condition;
import io.quorate.core.queue.QueuedWrite.Requirement;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The queued writes that have the same requirements. Whatever holds for the first holds for all, so
 * {@link WaitLines} looks only at the first.
 */
final class Line {

  static final Comparator<Line> ORDER = Comparator.comparing(Line::first, QueuedWrite.ORDER);

  /** The event after which a requirement that fails may hold. */
  record Trigger(Key key, Kind kind) {

    enum Kind {
      ABSENT,
      PRESENT,
      /** Any write of the key. */
      CHANGED,
      /** The condition names only revisions that are past. */
      NEVER
    }
  }

  final List<Requirement> requirements;

  /** Invariant: not empty while the line is in any collection. */
  final TreeSet<QueuedWrite> writes = new TreeSet<>(QueuedWrite.ORDER);

  /** The trigger that the line waits for; null if it is a candidate or stalled. */
  @Nullable Trigger parkedOn;

  /** The trigger whose further lines are looked at after this one; else null. */
  @Nullable Trigger wokenBy;

  Line(List<Requirement> requirements) {
    this.requirements = requirements;
  }

  QueuedWrite first() {
    return writes.first();
  }

  /** The trigger of a requirement that fails for the newest entries; null if all hold. */
  @Nullable Trigger unmet(Store store) {
    for (Requirement required : requirements) {
      Condition condition = required.condition();
      Entry entry = condition.isNone() ? null : store.newest(required.key());
      if (!condition.holds(entry)) {
        return new Trigger(required.key(), kindOfTrigger(condition, entry));
      }
    }
    return null;
  }

  private static Trigger.Kind kindOfTrigger(Condition condition, @Nullable Entry entry) {
    if (condition.matches(entry)) {
      EntityTags noneMatch = condition.noneMatch();
      boolean mustBeAbsent = noneMatch != null && noneMatch.any() && !condition.matchesNone(entry);
      return mustBeAbsent ? Trigger.Kind.ABSENT : Trigger.Kind.CHANGED;
    }
    EntityTags match = Objects.requireNonNull(condition.match());
    if (match.any()) {
      return Trigger.Kind.PRESENT;
    }
    boolean past =
        entry != null
            && match.revisions().stream().allMatch(tag -> tag.compareTo(entry.revision()) <= 0);
    return past ? Trigger.Kind.NEVER : Trigger.Kind.CHANGED;
  }
}
