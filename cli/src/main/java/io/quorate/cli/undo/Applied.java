package io.quorate.cli.undo;

import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.List;

/** Reports a revert's writes, and remembers the revisions around the last batch. */
final class Applied implements ChangeWriter.Listener {

  /** Saves the way back. */
  interface Preparation {
    void run() throws CommandException, IOException;
  }

  private final RevertReport report;
  private final Progress progress;
  private final long total;
  private final Preparation beforeSeveralBatches;

  private Revision before = Revision.NONE;
  private Revision last = Revision.NONE;

  Applied(RevertReport report, Progress progress, long total, Preparation beforeSeveralBatches) {
    this.report = report;
    this.progress = progress;
    this.total = total;
    this.beforeSeveralBatches = beforeSeveralBatches;
  }

  @Override
  public void onDivided() throws CommandException, IOException {
    beforeSeveralBatches.run();
  }

  @Override
  public void onWritten(List<Change> batch, io.quorate.client.Revision written) throws IOException {
    last = new Revision(written.epoch(), written.version());
    before = new Revision(last.epoch(), last.version() - batch.size());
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

  /** The revision before the last batch. */
  Revision before() {
    return before;
  }

  /** The revision of the last write. */
  Revision last() {
    return last;
  }
}
