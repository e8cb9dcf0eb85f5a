package io.quorate.cli.undo;

import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports a revert's writes, and remembers what it takes to undo them. */
final class Applied implements ChangeWriter.Listener {
  private final RevertReport report;
  private final @Nullable UndoFile undoFile;
  private final Progress progress;
  private final long total;

  private @Nullable Revision before;
  private Revision last = Revision.NONE;

  Applied(RevertReport report, @Nullable UndoFile undoFile, Progress progress, long total) {
    this.report = report;
    this.undoFile = undoFile;
    this.progress = progress;
    this.total = total;
  }

  @Override
  public void onWritten(List<Change> batch, io.quorate.client.Revision written)
      throws CommandException, IOException {
    last = new Revision(written.epoch(), written.version());
    if (before == null) {
      before = new Revision(last.epoch(), last.version() - batch.size());
    }
    if (undoFile != null) {
      undoFile.add(batch);
    }
    for (Change change : batch) {
      report.add(change);
    }
    if (report.changes() < total) {
      progress.update(report.changes(), total - report.changes(), "changes");
    }
  }

  @Override
  public void onOmitted(Change change, Outcome reason) throws IOException {
    report.add(change.key(), reason);
  }

  RevertReport report() {
    return report;
  }

  /** Null if a revert can undo the changes. */
  @Nullable UndoFile undoFile() {
    return undoFile;
  }

  /** The revision before the first write; null if there was none. */
  @Nullable Revision before() {
    return before;
  }

  /** The revision of the last write. */
  Revision last() {
    return last;
  }
}
