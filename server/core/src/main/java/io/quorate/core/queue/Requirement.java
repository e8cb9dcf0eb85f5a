package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import io.quorate.core.kv.Condition;
import io.quorate.core.queue.Trigger.Kind;
import io.quorate.core.store.EntityTags;
import io.quorate.core.store.Entry;
import io.quorate.core.store.Store;
import java.nio.ByteBuffer;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** What must hold for a key before a write's turn comes. */
record Requirement(Key key, Condition condition) {

  private static final Comparator<@Nullable EntityTags> TAGS_ORDER =
      Comparator.nullsFirst(
          Comparator.comparing(EntityTags::any)
              .thenComparing(EntityTags::revisions, new ListOrder<>(Revision::compareTo)));

  private static final Comparator<Condition> CONDITION_ORDER =
      Comparator.comparing(Condition::match, TAGS_ORDER)
          .thenComparing(Condition::noneMatch, TAGS_ORDER)
          .thenComparing(Condition::value, Comparator.nullsFirst(Comparator.naturalOrder()));

  /** Requirements that are equal in this order hold for the same entries. */
  static final Comparator<Requirement> ORDER =
      Comparator.comparing(Requirement::key).thenComparing(Requirement::condition, CONDITION_ORDER);

  /** What has to happen before the requirement can hold; null if it holds for the newest entry. */
  @Nullable Trigger unmet(Store store) {
    Entry entry = condition.isNone() ? null : store.newest(key);
    if (condition.holds(entry)) {
      return null;
    }
    EntityTags match = condition.match();
    if (match != null && !match.any() && !condition.matches(entry)) {
      return nextOf(match, entry == null ? Revision.NONE : entry.revision());
    }
    ByteBuffer value = condition.value();
    if (value != null && !condition.hasValue(entry)) {
      return Trigger.value(key, value);
    }
    EntityTags noneMatch = condition.noneMatch();
    if (noneMatch != null && !condition.matchesNone(entry)) {
      return Trigger.of(noneMatch.any() ? Kind.ABSENT : Kind.CHANGED, key);
    }
    return Trigger.of(Kind.PRESENT, key);
  }

  /** A key's revision only grows under one leader, so only the revisions above it can match. */
  private Trigger nextOf(EntityTags match, Revision current) {
    return match.revisions().stream()
        .filter(revision -> revision.compareTo(current) > 0)
        .min(Comparator.naturalOrder())
        .map(revision -> Trigger.reached(key, revision))
        .orElse(Trigger.of(Kind.NEVER, key));
  }
}
