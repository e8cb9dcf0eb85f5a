package io.quorate.log;

import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Writes a snapshot to the data directory while the log goes on. The file gets its final name only
 * when it is complete, forced, read back and checked, and when the log is forced through every
 * record that the snapshot may include. Only then are older snapshots and segments deleted. One
 * thread, except for {@link #noteEndOfLog}.
 */
public final class SnapshotRun {

  /** Result of a step. */
  public enum Step {
    /** There is more to do. */
    MORE,
    /** Call {@link SnapshotRun#noteEndOfLog} on the thread that appends, then go on. */
    WAITS_FOR_END_OF_LOG,
    /** The log has to be forced further first: let it drain, then go on. */
    WAITS_FOR_LOG,
    /** The snapshot is complete, and older ones are deleted. */
    DONE,
    /** The snapshot was given up. The log goes on without it, and another will be due. */
    GIVEN_UP
  }

  private enum Phase {
    WRITING,
    WALKED,
    ENDING,
    FORCING_LOG,
    NAMING,
    TIDYING,
    DONE,
    GIVEN_UP
  }

  private static final long NOT_KNOWN = -1;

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
  private long place;

  /** End of the log after all entries were read; {@link #NOT_KNOWN} before that is known. */
  private volatile long through = NOT_KNOWN;

  SnapshotRun(Log log, SnapshotFile.Head head, Iterator<Mutation> entries) {
    this.log = log;
    this.storage = log.storage();
    this.head = head;
    this.entries = entries;
    this.writer = new SnapshotFile.Writer(head);
    this.unfinished = Snapshots.name(head.position()) + DataDirectory.UNFINISHED;
  }

  /**
   * Notes the end of the log, which by now includes every entry read. Called on the thread that
   * appends.
   */
  public void noteEndOfLog() {
    through = log.position();
  }

  /** Writes about 256 KiB, or does the next of the final steps. */
  public Step step() {
    try {
      phase =
          switch (phase) {
            case WRITING -> write();
            case WALKED -> through == NOT_KNOWN ? Phase.WALKED : Phase.ENDING;
            case ENDING -> end();
            case FORCING_LOG ->
                log.segments().forced() < through ? Phase.FORCING_LOG : Phase.NAMING;
            case NAMING -> name();
            case TIDYING -> tidy();
            case DONE -> Phase.DONE;
            case GIVEN_UP -> Phase.GIVEN_UP;
          };
    } catch (NoSpaceException | CorruptionException wrong) {
      giveUp(wrong);
    } catch (IOException wrong) {
      // The disk cannot be trusted any more, even if a later snapshot would succeed.
      giveUp(wrong);
      log.commit().fail(wrong);
    }
    if (log.commit().hasFailed() && phase != Phase.DONE) {
      abandon();
    }
    return switch (phase) {
      case WRITING, ENDING, NAMING, TIDYING -> Step.MORE;
      case WALKED -> Step.WAITS_FOR_END_OF_LOG;
      case FORCING_LOG -> Step.WAITS_FOR_LOG;
      case DONE -> Step.DONE;
      case GIVEN_UP -> Step.GIVEN_UP;
    };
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
    return Phase.WALKED;
  }

  private void append(StorageFile out, ByteBuffer bytes) throws IOException {
    int length = bytes.remaining();
    out.write(bytes, place);
    place += length;
  }

  private Phase end() throws CorruptionException, IOException {
    StorageFile out = file;
    if (out == null) {
      throw new IllegalStateException("no file was begun");
    }
    append(out, writer.end(through));
    out.fsync();
    out.close();
    summary = Snapshots.read(storage, unfinished, head.incarnation(), Snapshots.NOBODY);
    log.commit().want(through);
    log.queue().wake();
    return Phase.FORCING_LOG;
  }

  private Phase name() throws IOException {
    storage.rename(unfinished, Snapshots.name(head.position()));
    storage.fsyncDirectory();
    return Phase.TIDYING;
  }

  private Phase tidy() throws IOException {
    if (summary != null) {
      log.plan().isThere(summary);
    }
    for (String older : Snapshots.list(storage)) {
      if (older.compareTo(Snapshots.name(head.position())) < 0) {
        storage.delete(older);
      }
    }
    log.segments().segments().dropBefore(head.position());
    return Phase.DONE;
  }

  /** Gives the snapshot up. */
  public void abandon() {
    giveUp(null);
  }

  private void giveUp(@Nullable Exception wrong) {
    if (phase == Phase.DONE || phase == Phase.GIVEN_UP) {
      return;
    }
    cause = wrong;
    phase = Phase.GIVEN_UP;
    log.plan().givenUp(log.nanoTime());
    try {
      if (file != null) {
        file.close();
      }
      storage.delete(unfinished);
    } catch (IOException alsoWrong) {
      if (wrong != null) {
        wrong.addSuppressed(alsoWrong);
      }
    }
  }

  /** Why the snapshot was given up; null when it was not, or when {@link #abandon} was called. */
  public @Nullable Exception cause() {
    return cause;
  }

  /** Describes the snapshot in one line. */
  public String text() {
    return String.format(
        Locale.ROOT,
        "snapshot of %d entries, %d bytes, at version %d",
        writer.entries(),
        place,
        head.state().lastVersion());
  }
}
