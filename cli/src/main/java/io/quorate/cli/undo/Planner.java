package io.quorate.cli.undo;

import io.quorate.backup.past.PastState;
import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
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
    EXPIRING
  }

  private final PastState past;
  private final Set<Flag> flags;
  private final RevertReport report;
  private final @Nullable UndoFile undo;
  private final List<Change> changes = new ArrayList<>();
  private final long nowMillis = System.currentTimeMillis();

  /**
   * @param report gets the keys that are left as they are, although they differ or may differ
   * @param undo gets each change; null for a preview
   */
  Planner(PastState past, Set<Flag> flags, RevertReport report, @Nullable UndoFile undo) {
    this.past = past;
    this.flags = flags;
    this.report = report;
    this.undo = undo;
  }

  /**
   * Returns the changes in the order of their keys.
   *
   * @param writtenSince the keys with writes after an incomplete state
   */
  List<Change> plan(KeyMerge merge, Set<Key> writtenSince) throws CommandException, IOException {
    Stream<Key> unknown = writtenSince.stream().filter(key -> !past.entries().containsKey(key));
    merge.walk(
        Stream.concat(past.entries().keySet().stream(), unknown).sorted().toList(), this::compare);
    return changes;
  }

  private void compare(Key key, @Nullable KeyValue current) throws CommandException, IOException {
    if (current != null && flags.contains(Flag.ONLY_MISSING)) {
      return;
    }
    Mutation known = past.entries().get(key);
    if (known == null && !past.isComplete()) {
      if (current == null || current.revision().version() > past.revision().version()) {
        Outcome skip = skipReason(key, Attributes.NONE, current);
        report.add(key, skip == null ? Outcome.UNKNOWN : skip);
      }
      return;
    }
    Mutation target = known == null || known.isDelete() ? null : known;
    if (isSame(target, current)) {
      return;
    }
    Outcome skip = skipReason(key, target == null ? Attributes.NONE : target.attributes(), current);
    if (skip != null) {
      report.add(key, skip);
      return;
    }
    // The target's key is in memory already.
    var change =
        new Change(
            target == null ? key : target.key(),
            target,
            current == null ? null : current.revision());
    changes.add(change);
    if (undo != null) {
      undo.add(change, current);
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
