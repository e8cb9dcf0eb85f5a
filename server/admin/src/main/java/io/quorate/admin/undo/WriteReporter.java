package io.quorate.admin.undo;

import io.quorate.command.Progress;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reports a revert's writes as they are applied. */
final class WriteReporter implements ChangeWriter.Listener {

  /** The revision before a batch, and that of its last write. */
  record Span(Revision before, Revision last) {}

  private final RevertReport report;
  private final Progress progress;
  private final long total;

  private @Nullable Span onlyBatch;

  /**
   * @param total the number of planned changes
   */
  WriteReporter(RevertReport report, Progress progress, long total) {
    this.report = report;
    this.progress = progress;
    this.total = total;
  }

  /** Null unless exactly one batch was written. Between two batches, others can write. */
  @Nullable Span onlyBatch() {
    return onlyBatch;
  }

  @Override
  public void onWritten(List<Change> batch, io.quorate.client.Revision written) throws IOException {
    var last = new Revision(written.epoch(), written.version());
    var before = new Revision(last.epoch(), last.version() - batch.size());
    onlyBatch = report.changes() == 0 ? new Span(before, last) : null;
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
