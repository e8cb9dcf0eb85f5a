package io.quorate.admin.backup.past;

import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WriteVisitor;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An unbroken sequence of writes: those in a folder, then those on the nodes. Either part may be
 * missing, and an ordinary backup is a run of only a base.
 */
public final class Run {

  private final String gap;
  private final List<BaseFile> bases;
  private final @Nullable RecordedRun recorded;
  private final @Nullable NodeWrites nodes;

  private Run(
      String gap,
      List<BaseFile> bases,
      @Nullable RecordedRun recorded,
      @Nullable NodeWrites nodes) {
    this.gap = gap;
    this.bases = bases;
    this.recorded = recorded;
    this.nodes = nodes;
  }

  static Run of(RecordedRun recorded) {
    return new Run(recorded.gap(), recorded.bases(), recorded, null);
  }

  static Run of(BaseFile backup) {
    return new Run("", List.of(backup), null, null);
  }

  static Run of(NodeWrites nodes, String gap) {
    return new Run(gap, List.of(), null, nodes);
  }

  Run continuedBy(NodeWrites later) {
    return new Run(gap, bases, recorded, later);
  }

  /** Why this run does not continue the one before it. */
  public String gap() {
    return gap;
  }

  List<BaseFile> bases() {
    return bases;
  }

  /** The part in a folder, which alone has times; null if there is none. */
  public @Nullable RecordedRun recorded() {
    return recorded;
  }

  /** The run has the writes after this revision. */
  public Revision start() {
    if (recorded != null) {
      return recorded.start();
    }
    return bases.isEmpty() && nodes != null ? nodes.start() : bases.get(0).base().revision();
  }

  public Revision end() {
    Revision stored = recorded != null ? recorded.end() : start();
    return nodes != null && nodes.end().version() >= stored.version() ? nodes.end() : stored;
  }

  /** No revision of this run has a later epoch. */
  long lastEpoch() {
    if (nodes != null) {
      return nodes.end().epoch();
    }
    return recorded != null ? recorded.origin().lineage().current().epoch() : end().epoch();
  }

  /** The earliest revision at which all keys are known; null if there is none. */
  public @Nullable Revision firstComplete() {
    if (!bases.isEmpty()) {
      return bases.get(0).base().revision();
    }
    // A cluster begins empty.
    return recorded == null && start().equals(Revision.NONE) ? Revision.NONE : null;
  }

  /** The revision before the batch that this revision divides, or else the same revision. */
  public Revision batchBoundary(Revision revision)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    if (revision.version() <= start().version() || revision.version() >= end().version()) {
      return revision;
    }
    if (recorded != null && revision.version() <= recorded.end().version()) {
      return recorded.batchBoundary(revision);
    }
    return nodes == null ? revision : nodes.batchBoundary(revision);
  }

  /** At most how many bytes {@link #read} takes from files. */
  public long bytesBetween(long after, long through) {
    return recorded == null ? 0 : recorded.bytesBetween(after, through);
  }

  /**
   * Visits the writes that begin after a revision, and not after a version. Writes of keys that
   * were not selected may be left out.
   *
   * @param progress gets the size of each part that was read from a file
   */
  public void read(Revision after, long through, WriteVisitor visitor, LongConsumer progress)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    if (recorded != null) {
      recorded.read(after.version(), through, visitor, progress);
    }
    if (nodes != null) {
      nodes.read(after, through, visitor);
    }
  }
}
