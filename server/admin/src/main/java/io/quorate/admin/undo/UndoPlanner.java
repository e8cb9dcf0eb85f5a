package io.quorate.admin.undo;

import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Decides how to undo a revert from its file. A key goes back only if it still has what the revert
 * wrote, so the file also serves a revert that has stopped midway.
 */
final class UndoPlanner {
  private UndoPlanner() {}

  /**
   * @param undo gets each change; null for a preview
   */
  static List<Change> plan(List<UndoFile.Entry> saved, RevertSteps steps, @Nullable UndoFile undo)
      throws CommandException, IOException {
    Map<Key, UndoFile.Entry> entries = new TreeMap<>();
    saved.stream()
        .filter(entry -> steps.keys().contains(entry.key()))
        .forEach(entry -> entries.put(entry.key(), entry));
    if (entries.isEmpty() && !saved.isEmpty()) {
      throw CommandException.badUsage(
          "--undo: the file has no key with this PREFIX; give the prefix of the revert that saved it");
    }
    List<Change> changes = new ArrayList<>();
    Leases leases = steps.leases();
    steps
        .merge()
        .walk(
            List.copyOf(entries.keySet()),
            (key, current) -> {
              UndoFile.Entry entry = entries.get(key);
              if (entry == null || isSame(entry.replaced(), current)) {
                return;
              }
              if (!hasWhatWasWritten(entry, current)
                  || (current != null && leases.includes(current))) {
                steps.report().leave(key, Outcome.CONFLICT);
                return;
              }
              var change = Change.of(key, entry.replaced(), current);
              changes.add(change);
              if (undo != null) {
                undo.add(change, current);
              }
            });
    return changes;
  }

  private static boolean isSame(@Nullable Mutation replaced, @Nullable KeyValue current) {
    return Change.isSameValue(replaced, current) && Change.extensionMillis(replaced, current) == 0;
  }

  private static boolean hasWhatWasWritten(UndoFile.Entry entry, @Nullable KeyValue current) {
    if (current == null) {
      return entry.written().isEmpty();
    }
    return current.lease().isEmpty()
        && current.expiresAt().isPresent() == entry.expires()
        && UndoFile.digest(current.value()).equals(entry.written());
  }
}
