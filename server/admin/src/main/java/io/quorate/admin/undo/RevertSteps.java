package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.past.Run;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.client.QuorateException;
import io.quorate.client.Quorum;
import io.quorate.command.Advice;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The steps of one revert or {@link Mirror} that read or write the cluster, and report on it. */
record RevertSteps(
    QuorateClient client,
    Terminal terminal,
    Selection keys,
    Progress progress,
    RevertReport report,
    OfferedCommands offered) {

  /** Begins to list the selected keys. */
  KeyMerge merge() {
    String prefix = keys.prefix().toString();
    Iterator<KeyValue> present =
        keys.exact() ? client.get(prefix).stream().iterator() : client.list(prefix).iterator();
    return new KeyMerge(present, progress);
  }

  Leases leases() {
    return new Leases(client, keys.prefix().toString());
  }

  /** The keys with a write after this revision. Only the writes show a key that is absent now. */
  Set<Key> writtenAfter(Revision after, Run now)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    Set<Key> written = new HashSet<>();
    long end = now.end().version();
    now.read(
        after,
        end,
        (write, before) -> {
          if (write.get(0).epoch() < after.epoch()) {
            throw CommandException.failed(
                "revision "
                    + after
                    + " is not among the cluster's confirmed writes; check its epoch");
          }
          write.stream().map(Mutation::key).filter(keys::contains).forEach(written::add);
        },
        progress.ofBytes(now.bytesBetween(after.version(), end)));
    if (after.version() < now.start().version() || after.version() > end) {
      throw CommandException.failed(
          "the writes since "
              + after
              + " are unknown, so conflicts cannot be found; run the preview again, without"
              + " --unchanged-since and --yes");
    }
    return written;
  }

  /** Reports the changes whose keys were written after the preview, and returns the others. */
  List<Change> withoutConflicts(List<Change> changes, Revision previewed, Run now)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    Set<Key> written = writtenAfter(previewed, now);
    List<Change> unchanged = new ArrayList<>();
    for (Change change : changes) {
      var current = change.current();
      if (written.contains(change.key())
          || (current != null && current.version() > previewed.version())) {
        report.leave(change.key(), Outcome.CONFLICT);
      } else {
        unchanged.add(change);
      }
    }
    return unchanged;
  }

  /**
   * Shows or writes the changes, and returns the command to offer next.
   *
   * @param file has what the changes replace; null for a preview
   * @param apply the command that writes them
   */
  String carryOut(List<Change> changes, @Nullable UndoFile file, Quorum quorum, String apply)
      throws CommandException, IOException {
    if (file != null) {
      return apply(changes, file, quorum, apply);
    }
    for (Change change : changes) {
      report.add(change);
    }
    return apply;
  }

  /**
   * Saves what the changes replace, and then writes them. Returns the command that undoes them,
   * which is empty if there are none.
   *
   * @param again the command that continues this one
   */
  private String apply(List<Change> changes, UndoFile file, Quorum quorum, String again)
      throws CommandException, IOException {
    if (changes.isEmpty()) {
      return "";
    }
    Path saved = file.save();
    // Named before the first write, because the command may not reach its end.
    note("saved what the " + report.noun() + " replaces, for: " + offered.undo(saved));
    var reporter = new WriteReporter(report, progress, changes.size());
    write(changes, quorum, reporter, again);
    WriteReporter.Span batch = reporter.onlyBatch();
    return batch == null ? offered.undo(saved) : offered.undo(saved, batch);
  }

  private void write(List<Change> changes, Quorum quorum, WriteReporter reporter, String again)
      throws CommandException, IOException {
    try {
      new ChangeWriter(client, quorum, reporter).write(changes);
    } catch (QuorateException failed) {
      if (report.changes() == 0 && ExitStatus.of(failed) != ExitStatus.UNKNOWN_OUTCOME) {
        throw failed;
      }
      throw CommandException.of(
          ExitStatus.UNKNOWN_OUTCOME,
          "the "
              + report.noun()
              + " has stopped midway: "
              + failed.getMessage()
              + Advice.on(failed)
              + "; to finish it: "
              + again,
          failed);
    }
  }

  void note(String line) throws IOException {
    progress.erase();
    PastCommand.note(terminal, line);
  }
}
