package io.quorate.core.queue;

import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The event after which a requirement that fails may hold.
 *
 * @param revision for {@link Kind#REACHED}; else {@link Revision#NONE}
 * @param value for {@link Kind#VALUE}, and not copied; else null
 */
record Trigger(Kind kind, Key key, Revision revision, @Nullable ByteBuffer value) {

  static final Comparator<Trigger> ORDER =
      Comparator.comparing(Trigger::kind)
          .thenComparing(Trigger::key)
          .thenComparing(Trigger::revision)
          .thenComparing(Trigger::value, Comparator.nullsFirst(Comparator.naturalOrder()));

  /** A line waits for the earliest kind that applies, because that one wakes it least often. */
  enum Kind {
    /** The condition names only revisions that are past. */
    NEVER,
    /** The key has the revision or a later one. */
    REACHED,
    /** Any write of the key. */
    CHANGED,
    VALUE,
    ABSENT,
    PRESENT
  }

  static Trigger of(Kind kind, Key key) {
    return new Trigger(kind, key, Revision.NONE, null);
  }

  static Trigger reached(Key key, Revision revision) {
    return new Trigger(Kind.REACHED, key, revision, null);
  }

  static Trigger value(Key key, ByteBuffer value) {
    return new Trigger(Kind.VALUE, key, Revision.NONE, value);
  }

  /** The {@linkplain #isState states} of a key with this value, which is null if it is absent. */
  static List<Trigger> statesOf(Key key, byte @Nullable [] value) {
    return value == null
        ? List.of(of(Kind.ABSENT, key))
        : List.of(of(Kind.PRESENT, key), value(key, ByteBuffer.wrap(value)));
  }

  /**
   * Whether the trigger is a state that the key can enter again and again. The requirement fails
   * whenever the key is in another state.
   */
  boolean isState() {
    return switch (kind) {
      case VALUE, ABSENT, PRESENT -> true;
      case NEVER, REACHED, CHANGED -> false;
    };
  }
}
