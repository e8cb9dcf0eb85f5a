package io.quorate.log;

import io.quorate.core.data.Mutation;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Iterator;
import java.util.Locale;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot to the data directory while the log accepts writes. The file gets its final
 * name only when it is complete, fsynced, read back and checked, and when the log is fsynced
 * through every record that the snapshot may include. Only then are older snapshots and segments
 * deleted. One thread, except for {@link #captureLogEnd}.
 */
public final class SnapshotTask {

  /** Result of a step. */
  public enum Step {
    /** There is more to do. */
    MORE,
    /** Call {@link SnapshotTask#captureLogEnd} on the appending thread, then continue. */
    WAITS_FOR_END_OF_LOG,
    /** The log must be fsynced further: let it drain, then continue. */
    WAITS_FOR_LOG,
    /** The snapshot is complete, and older ones are deleted. */
    DONE,
    /** The snapshot was aborted. The log continues without it, and another will become due. */
    ABORTED
  }

  private enum Phase {
    WRITING,
    ENTRIES_WRITTEN,
    FINISHING,
    FSYNCING_LOG,
    NAMING,
    DELETING_OBSOLETE,
    DONE,
    ABORTED
  }

  private static final long UNKNOWN = -1;

  /**
   * The file is fsynced after this many bytes. The log's next fsync waits for whatever the disk is
   * writing, so one fsync of a whole snapshot would stall all writes.
   */
  static final int FSYNC_BYTES = 4 << 20;

  private final Log log;
  private final Storage storage;
  private final SnapshotFile.Head head;
  private final Iterator<Mutation> entries;
  private final SnapshotFile.Writer writer;
  private final String unfinished;
  private Phase phase = Phase.WRITING;
  private @Nullable StorageFile file;
  private SnapshotFile.@Nullable Summary summary;
  private @Nullable Exception cause;
  private long offset;
  private long fsyncedOffset;
  private BooleanSupplier closing = () -> false;

  /** An estimate of the file's size; 0 without {@link #limitLog}. */
  private long expectedBytes;

  /** End of the log after all entries were read; {@link #UNKNOWN} before that is known. */
  private volatile long through = UNKNOWN;

  SnapshotTask(Log log, SnapshotFile.Head head, Iterator<Mutation> entries) {
    this.log = log;
    this.storage = log.storage();
    this.head = head;
    this.entries = entries;
    this.writer = new SnapshotFile.Writer(head);
    this.unfinished = Snapshots.name(head.position()) + Storage.UNFINISHED;
  }

  /**
   * Keeps the log within its limit, and out of the disk space that this snapshot needs. Otherwise
   * the log would grow for as long as the snapshot is slow or is cut short by restarts, and on a
   * full disk no snapshot can replace it. Call it before any step.
   *
   * @param fileBytes the expected size of the snapshot
   */
  void limitLog(long storeBytes, long fileBytes) {
    expectedBytes = fileBytes;
    reserveRemainingSpace();
    long dataBytes = Math.max(storeBytes, log.segments().segmentBytes());
    long limitPosition = log.scheduler().limitPosition(dataBytes);
    // Once failed snapshots have let the log pass its limit, each retry would stop all writes.
    if (head.position() <= limitPosition || !log.scheduler().wasAborted()) {
      log.segments().pauseAfter(limitPosition);
    }
  }

  /** Obsolete files are deleted at once when the log is closing. Call it before any step. */
  void hurryWhen(BooleanSupplier logIsClosing) {
    closing = logIsClosing;
  }

  /**
   * The log still fills the segments that it has. If it is refused the next one, it reports a full
   * disk a segment ahead of refusing writes, so a leader has time to hand over.
   */
  private void reserveRemainingSpace() {
    log.segments().leaveFree(Math.max(0, expectedBytes - offset));
  }

  /**
   * Records the end of the log, which by now includes every entry read. Called on the appending
   * thread.
   */
  public void captureLogEnd() {
    through = log.position();
  }

  /** Writes about 256 KiB, or does the next of the final steps. */
  public Step step() {
    try {
      phase =
          switch (phase) {
            case WRITING -> write();
            case ENTRIES_WRITTEN -> through == UNKNOWN ? Phase.ENTRIES_WRITTEN : Phase.FINISHING;
            case FINISHING -> end();
            case FSYNCING_LOG ->
                log.segments().fsynced() < through ? Phase.FSYNCING_LOG : Phase.NAMING;
            case NAMING -> name();
            case DELETING_OBSOLETE -> deleteObsolete();
            case DONE -> Phase.DONE;
            case ABORTED -> Phase.ABORTED;
          };
    } catch (NoSpaceException | NoSuchFileException | CorruptionException error) {
      abortWith(error);
    } catch (IOException error) {
      // The disk cannot be trusted any more, even if a later snapshot would succeed.
      abortWith(error);
      log.commit().fail(error);
    }
    if (log.commit().hasFailed() && phase != Phase.DONE) {
      abort();
    }
    return switch (phase) {
      case WRITING, FINISHING, NAMING, DELETING_OBSOLETE -> Step.MORE;
      case ENTRIES_WRITTEN -> Step.WAITS_FOR_END_OF_LOG;
      case FSYNCING_LOG -> Step.WAITS_FOR_LOG;
      case DONE -> Step.DONE;
      case ABORTED -> Step.ABORTED;
    };
  }

  /** Takes all steps, for a log that was only replayed, and is fsynced unless its disk is full. */
  void complete() throws IOException {
    captureLogEnd();
    if (log.segments().fsynced() < through) {
      abortWith(new NoSpaceException("No space left on device"));
    }
    for (Step step = step(); step != Step.DONE; step = step()) {
      if (step == Step.ABORTED) {
        throw cause instanceof IOException failure ? failure : new IOException(cause);
      }
    }
  }

  private Phase write() throws IOException {
    StorageFile out = file;
    if (out == null) {
      out = storage.create(unfinished);
      file = out;
      append(out, writer.bytes());
    }
    while (entries.hasNext()) {
      if (writer.add(entries.next())) {
        append(out, writer.bytes());
        return Phase.WRITING;
      }
    }
    return Phase.ENTRIES_WRITTEN;
  }

  private void append(StorageFile out, ByteBuffer bytes) throws IOException {
    int length = bytes.remaining();
    out.write(bytes, offset);
    offset += length;
    log.onSnapshotWritten(length);
    log.space().onSnapshotGrown(offset);
    reserveRemainingSpace();
    if (offset - fsyncedOffset >= FSYNC_BYTES) {
      out.fsync();
      fsyncedOffset = offset;
    }
  }

  private Phase end() throws CorruptionException, IOException {
    StorageFile out = Objects.requireNonNull(file, "no file was begun");
    append(out, writer.end(through));
    out.fsync();
    out.close();
    log.segments().leaveFree(0);
    summary = Snapshots.read(storage, unfinished, head.incarnation(), Snapshots.VERIFY_ONLY);
    log.commit().requestFsync(through);
    log.queue().wake();
    return Phase.FSYNCING_LOG;
  }

  private Phase name() throws IOException {
    storage.rename(unfinished, Snapshots.name(head.position()));
    storage.fsyncDirectory();
    return Phase.DELETING_OBSOLETE;
  }

  private Phase deleteObsolete() throws IOException {
    log.space().onDeletionBegun();
    if (summary != null) {
      log.scheduler().completed(summary);
    }
    for (String older : Snapshots.list(storage)) {
      if (older.compareTo(Snapshots.name(head.position())) < 0) {
        storage.deleteGradually(older, this::isDeletionUrgent);
      }
    }
    log.segments().segments().dropBefore(head.position(), this::isDeletionUrgent);
    log.segments().endPause();
    log.space().onSnapshotEnded();
    log.segments().onSpaceFreed();
    log.queue().wake();
    return Phase.DONE;
  }

  /** Whether writes or a shutdown wait for the obsolete files to go. */
  boolean isDeletionUrgent() {
    SegmentWriter.Capacity capacity = log.segments().capacity();
    return capacity.full() || capacity.bytes() == 0 || closing.getAsBoolean();
  }

  /** Aborts the snapshot. */
  public void abort() {
    abortWith(null);
  }

  private void abortWith(@Nullable Exception error) {
    if (phase == Phase.DONE || phase == Phase.ABORTED) {
      return;
    }
    cause = error;
    phase = Phase.ABORTED;
    log.segments().endPause();
    log.segments().leaveFree(0);
    log.scheduler().aborted(log.nanoTime());
    log.space().onDeletionBegun();
    try {
      if (file != null) {
        file.close();
      }
      storage.delete(unfinished);
    } catch (IOException suppressed) {
      if (error != null) {
        error.addSuppressed(suppressed);
      }
    } finally {
      log.space().onSnapshotEnded();
    }
  }

  /** Why the snapshot was aborted; null if it was not, or if {@link #abort} was called. */
  public @Nullable Exception cause() {
    return cause;
  }

  /** Describes the snapshot in one line. */
  public String text() {
    return String.format(
        Locale.ROOT,
        "snapshot of %d entries, %d bytes, at version %d",
        writer.entries(),
        offset,
        head.state().lastVersion());
  }
}
