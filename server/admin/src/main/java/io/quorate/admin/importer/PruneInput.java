package io.quorate.admin.importer;

import io.quorate.admin.undo.Mirror;
import io.quorate.command.CommandException;
import io.quorate.command.Formats;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/** Checks that a spool can stand for all keys of a prefix. */
final class PruneInput {
  private final Key prefix;
  private final Set<Key> leases = new HashSet<>();
  private long puts;

  private PruneInput(Key prefix) {
    this.prefix = prefix;
  }

  static Mirror.Input of(String file, Spool spool, String prefix) throws CommandException {
    var input = new PruneInput(Key.of(prefix));
    spool.forEach(input::check);
    if (input.puts == 0) {
      // A misspelled prefix or a filter can leave a complete export without keys.
      throw CommandException.badUsage(
          "the input has no keys, so nothing was pruned; check the command that wrote it, or empty"
              + " the prefix with delete --prefix");
    }
    Iterator<Mutation> sorted =
        spool.stream().filter(entry -> !entry.deleted()).map(DumpEntry::toMutation).iterator();
    return new Mirror.Input(file, sorted, input.puts, input.leases);
  }

  private void check(DumpEntry entry) throws CommandException {
    if (!new Key(entry.key()).startsWith(prefix)) {
      throw refusal(
          entry,
          "does not begin with '"
              + Formats.visible(prefix.toString())
              + "'; correct --prune, or move the keys with --replace-prefix");
    }
    if (entry.lostRevision() != null) {
      throw refusal(
          entry, "is of a rollback file, which has only some keys; import it without --prune");
    }
    if (entry.isPut()) {
      puts++;
    }
    if (entry.isLeased()) {
      leases.add(Key.of(entry.lease()));
    }
  }

  private static CommandException refusal(DumpEntry entry, String problem) {
    return CommandException.badUsage(Formats.visible(entry.describe()) + " " + problem);
  }
}
