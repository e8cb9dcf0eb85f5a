package io.quorate.cli.undo;

import io.quorate.backup.past.PastState;
import io.quorate.client.KeyValue;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares an earlier state with the present one, and decides what a revert does with each key. */
final class Planner {

  enum Flag {
    /** Only keys that are absent now are written. */
    ONLY_MISSING,
    /** Values with a time to live are brought back. */
    EXPIRING,
    /** Changes keep the entries that they replace. */
    KEEP_REPLACED
  }

  /** Receives the keys that are left as they are, although they differ or may differ. */
  interface Omissions {
    void add(Key key, Outcome reason) throws IOException;
  }

  /**
   * What has happened since the preview.
   *
   * @param version the preview has seen the writes through this version
   * @param written the keys with later writes
   */
  record Preview(long version, Set<Key> written) {
    static final Preview NONE = new Preview(Long.MAX_VALUE, Set.of());
  }

  private final PastState past;
  private final Set<Key> writtenSince;
  private final Preview preview;
  private final Set<Flag> flags;
  private final Omissions omissions;
  private final List<Change> changes = new ArrayList<>();
  private final long nowMillis = System.currentTimeMillis();

  /**
   * @param writtenSince the keys with writes after an incomplete state
   */
  Planner(
      PastState past,
      Set<Key> writtenSince,
      Preview preview,
      Set<Flag> flags,
      Omissions omissions) {
    this.past = past;
    this.writtenSince = writtenSince;
    this.preview = preview;
    this.flags = flags;
    this.omissions = omissions;
  }

  /**
   * Returns the changes in the order of their keys.
   *
   * @param present the entries that exist now, in the order of their keys
   */
  List<Change> plan(Iterator<KeyValue> present) throws IOException {
    Stream<Key> unknown = writtenSince.stream().filter(key -> !past.entries().containsKey(key));
    List<Key> earlier = Stream.concat(past.entries().keySet().stream(), unknown).sorted().toList();
    int next = 0;
    while (present.hasNext()) {
      KeyValue entry = present.next();
      Key key = Key.of(entry.key());
      for (; next < earlier.size() && earlier.get(next).compareTo(key) <= 0; next++) {
        if (!earlier.get(next).equals(key)) {
          compare(earlier.get(next), null);
        }
      }
      if (!flags.contains(Flag.ONLY_MISSING)) {
        compare(key, entry);
      }
    }
    for (Key key : earlier.subList(next, earlier.size())) {
      compare(key, null);
    }
    return changes;
  }

  private void compare(Key key, @Nullable KeyValue current) throws IOException {
    Mutation known = past.entries().get(key);
    if (known == null && !past.isComplete()) {
      if (current == null || current.revision().version() > past.revision().version()) {
        Outcome skip = skipReason(key, Attributes.NONE, current);
        omissions.add(key, skip == null ? Outcome.UNKNOWN : skip);
      }
      return;
    }
    Mutation target = known == null || known.isDelete() ? null : known;
    if (isSame(target, current)) {
      return;
    }
    Outcome skip = skipReason(key, target == null ? Attributes.NONE : target.attributes(), current);
    if (skip != null) {
      omissions.add(key, skip);
    } else if (preview.written().contains(key)
        || (current != null && current.revision().version() > preview.version())) {
      omissions.add(key, Outcome.CONFLICT);
    } else {
      changes.add(
          new Change(
              target == null ? key : target.key(),
              target,
              current == null ? null : current.revision(),
              flags.contains(Flag.KEEP_REPLACED) ? current : null));
    }
  }

  /** Expiry times are not compared: each node reports them by its own clock. */
  private static boolean isSame(@Nullable Mutation target, @Nullable KeyValue current) {
    if (target == null || current == null) {
      return target == null && current == null;
    }
    Attributes then = target.attributes();
    return Arrays.equals(target.value(), current.value())
        && (then.expiresAtMillis() != 0) == current.expiresAt().isPresent()
        && (then.lease() != null) == current.lease().isPresent();
  }

  /**
   * Any key with a time to live can be a lock or a lease, and nothing marks it as one. To bring one
   * back would give it a holder that is gone, and to remove one would take it from its holder.
   */
  private @Nullable Outcome skipReason(Key key, Attributes then, @Nullable KeyValue current) {
    if (then.lease() != null || (current != null && current.lease().isPresent())) {
      return Outcome.SKIPPED_LEASED;
    }
    if (current != null && current.expiresAt().isPresent()) {
      return Outcome.SKIPPED_EXPIRING;
    }
    if (then.expiresAtMillis() == 0) {
      return null;
    }
    if (then.expiresAtMillis() <= nowMillis) {
      return Outcome.SKIPPED_EXPIRED;
    }
    boolean plain = then.graceMillis() == 0 && !past.isKnownLease(key);
    return plain && flags.contains(Flag.EXPIRING) ? null : Outcome.SKIPPED_EXPIRING;
  }
}
