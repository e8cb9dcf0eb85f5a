package io.quorate.admin.undo;

import io.quorate.admin.backup.past.PastState;
import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Compares a wanted state with the present one, and decides what to do with each key. */
final class Planner {

  enum Flag {
    /** Only keys that are absent now are written. */
    ONLY_MISSING,
    /** Keys with a time to live are reverted too, unless they are known as locks or leases. */
    EXPIRING
  }

  private final Predicate<Key> wasLease;
  private final Set<Flag> flags;
  private final Leases leases;
  private final RevertReport report;
  private final @Nullable UndoFile undo;
  private final List<Change> changes = new ArrayList<>();
  private final long nowMillis = System.currentTimeMillis();

  private boolean needsExpiring;

  /**
   * @param wasLease whether a key serves as a lease in the wanted state
   * @param report gets the keys that are left as they are, although they differ or may differ
   * @param undo gets each change; null for a preview
   */
  Planner(
      Predicate<Key> wasLease,
      Set<Flag> flags,
      Leases leases,
      RevertReport report,
      @Nullable UndoFile undo) {
    this.wasLease = wasLease;
    this.flags = flags;
    this.leases = leases;
    this.report = report;
    this.undo = undo;
  }

  /**
   * Returns the changes in the order of their keys.
   *
   * @param writtenSince the keys with writes after an incomplete state
   */
  List<Change> plan(PastState past, KeyMerge merge, Set<Key> writtenSince)
      throws CommandException, IOException {
    Stream<Key> unknown = writtenSince.stream().filter(key -> !past.entries().containsKey(key));
    merge.walk(
        Stream.concat(past.entries().keySet().stream(), unknown).sorted().toList(),
        (key, current) -> compareWithPast(past, key, current));
    return changes;
  }

  /** The same for a complete state, of which only the differences are kept in memory. */
  List<Change> plan(Mirror.Input input, KeyMerge merge) throws CommandException, IOException {
    merge.walk(new SortedMerge.Cursor<>(input.puts(), Mutation::key), input.count(), this::compare);
    return changes;
  }

  /** Says so if the plan leaves a value only because {@link Flag#EXPIRING} is not set. */
  void adviseOnExpiring(RevertSteps steps) throws IOException {
    if (needsExpiring) {
      steps.note(
          "some keys are left because of a time to live; if the prefix has no locks or leases, add"
              + " --expiring and see the preview");
    }
  }

  private void compareWithPast(PastState past, Key key, @Nullable KeyValue current)
      throws CommandException, IOException {
    if (current != null && flags.contains(Flag.ONLY_MISSING)) {
      return;
    }
    Mutation known = past.entries().get(key);
    if (known == null && !past.isComplete()) {
      if (current == null || current.revision().version() > past.revision().version()) {
        report.leave(key, Outcome.UNKNOWN);
      }
      return;
    }
    compare(key, known == null || known.isDelete() ? null : known, current);
  }

  private void compare(Key key, @Nullable Mutation target, @Nullable KeyValue current)
      throws CommandException, IOException {
    if (isSame(target, current)) {
      return;
    }
    Outcome skip = skipReason(key, target == null ? Attributes.NONE : target.attributes(), current);
    if (skip == null) {
      var change = Change.of(key, target, current);
      changes.add(change);
      if (undo != null) {
        undo.add(change, current);
      }
    } else if (isRequested(key, target, current)) {
      report.leave(key, skip);
      needsExpiring |= skip == Outcome.SKIPPED_EXPIRING && !flags.contains(Flag.EXPIRING);
    } else {
      report.skip(skip);
    }
  }

  /** A renewal is a difference only on request, and only while the earlier time has not passed. */
  private boolean isSame(@Nullable Mutation target, @Nullable KeyValue current) {
    if (!Change.isSameValue(target, current)) {
      return false;
    }
    if (target == null || hasExpired(target.attributes())) {
      return true;
    }
    long extensionMillis = Change.extensionMillis(target, current);
    return flags.contains(Flag.EXPIRING) ? extensionMillis == 0 : extensionMillis >= 0;
  }

  /**
   * Any key with a time to live can be a lock or a lease, and nothing marks it as one. To bring one
   * back would give it a holder that is gone, and to remove one would take it from its holder.
   */
  private @Nullable Outcome skipReason(Key key, Attributes then, @Nullable KeyValue current) {
    if (then.lease() != null || (current != null && current.lease().isPresent())) {
      return Outcome.SKIPPED_LEASED;
    }
    boolean expiring = flags.contains(Flag.EXPIRING);
    if (current != null && current.expiresAt().isPresent() && !expiring) {
      return Outcome.SKIPPED_EXPIRING;
    }
    if (hasExpired(then)) {
      return Outcome.SKIPPED_EXPIRED;
    }
    if (then.expiresAtMillis() != 0 && (!expiring || wasLockOrLease(key, then))) {
      return Outcome.SKIPPED_EXPIRING;
    }
    return current != null && leases.includes(current) ? Outcome.SKIPPED_LEASED : null;
  }

  /** Whether the revert is incomplete without this key, which differs and is skipped. */
  private boolean isRequested(Key key, @Nullable Mutation target, @Nullable KeyValue current) {
    boolean wouldExist = target != null && !hasExpired(target.attributes());
    if (flags.contains(Flag.EXPIRING)) {
      return wouldExist || current != null;
    }
    return target != null && wouldExist && !wasLockOrLease(key, target.attributes());
  }

  private boolean hasExpired(Attributes then) {
    return then.expiresAtMillis() != 0 && then.expiresAtMillis() <= nowMillis;
  }

  private boolean wasLockOrLease(Key key, Attributes then) {
    return then.lease() != null
        || then.graceMillis() != 0
        || (then.expiresAtMillis() != 0 && wasLease.test(key));
  }
}
