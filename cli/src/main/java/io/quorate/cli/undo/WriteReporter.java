package io.quorate.cli.undo;

import io.quorate.command.Progress;
import java.io.IOException;
import java.util.List;

/**
 * Reports a revert's writes as they are applied.
 *
 * @param total the number of planned changes
 */
record WriteReporter(RevertReport report, Progress progress, long total)
    implements ChangeWriter.Listener {

  @Override
  public void onWritten(List<Change> batch) throws IOException {
    for (Change change : batch) {
      report.add(change);
    }
    if (report.changes() < total) {
      progress.update(report.changes(), total - report.changes(), "changes");
    }
  }

  @Override
  public void onOmitted(Change change, Outcome reason) throws IOException {
    if (reason == Outcome.SKIPPED_EXPIRED && change.current() == null) {
      report.skip(reason); // absent is what the key should be by now
    } else {
      report.leave(change.key(), reason);
    }
  }
}
