package io.quorate.cli.undo;

import io.quorate.backup.cluster.Selection;
import io.quorate.client.KeyValue;
import io.quorate.command.CommandException;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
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

  static List<Change> plan(
      List<UndoFile.Entry> saved, Selection keys, KeyMerge merge, RevertReport report)
      throws CommandException, IOException {
    Map<Key, UndoFile.Entry> entries = new TreeMap<>();
    saved.stream()
        .filter(entry -> keys.contains(entry.key()))
        .forEach(entry -> entries.put(entry.key(), entry));
    List<Change> changes = new ArrayList<>();
    merge.walk(
        List.copyOf(entries.keySet()),
        (key, current) -> {
          UndoFile.Entry entry = entries.get(key);
          if (entry == null || isSame(entry.replaced(), current)) {
            return;
          }
          if (hasWhatWasWritten(entry, current)) {
            changes.add(
                new Change(key, entry.replaced(), current == null ? null : current.revision()));
          } else {
            report.add(key, Outcome.CONFLICT);
          }
        });
    return changes;
  }

  /** A revert replaces no value that expires. */
  private static boolean isSame(@Nullable Mutation replaced, @Nullable KeyValue current) {
    if (replaced == null || current == null) {
      return replaced == null && current == null;
    }
    return Arrays.equals(replaced.value(), current.value()) && current.expiresAt().isEmpty();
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
