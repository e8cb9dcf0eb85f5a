package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.folder.BlockWriter;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileHeader;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Lineage;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.command.SavedFile;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Appends writes, marks and bases to a folder whose lock the caller holds. After a failure, every
 * call fails, and a new writer continues from what the disk has. Thread-safe.
 */
final class FolderWriter implements Closeable {

  private static final long FLUSH_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

  /** While nothing is written, marks this far apart show that the backup is current. */
  private static final long IDLE_MARK_MILLIS = 1_000;

  /** A copying tool may skip a file that grows, so none stays open for longer. */
  static final Duration FILE_TIME = Duration.ofMinutes(5);

  /** Marks further apart have a pause of the backup or a step of its clock between them. */
  private static final long MAX_MARK_STEP_MILLIS = 10_000;

  private static final long FILE_BYTES = 64L << 20;
  private static final long MAX_BYTES_BEFORE_BASE = 64 << 10;
  private static final int MAX_WAITING_MARKS = 4_096;

  /** The place in the folder from which a base's later writes are kept. */
  record BaseStart(long run, long file, long version) {}

  /** What has become of a base. */
  enum BaseState {
    CONFIRMED,
    PENDING,
    /** The base has a write that the run lacks, or lacks one that came before the run. */
    UNUSABLE
  }

  private final Path folder;

  /** The marks that are ahead of {@link #position}, oldest first. */
  private final Queue<Mark> waiting = new ArrayDeque<>();

  /** Null until the first run begins. */
  private FileHeader.@Nullable Origin origin;

  /** Null until this writer has begun or continued a run. */
  private @Nullable BlockWriter file;

  private @Nullable IOException failure;

  /** Of the newest file. */
  private long number;

  /** The size of the newest file, as long as that is an earlier writer's. */
  private long inheritedBytes;

  private long keptFrom;

  /** Every write of the run through this revision is fsynced, or in the next block. */
  private Revision position = Revision.NONE;

  /** Invariant: mark.version <= position.version. */
  private Mark mark = new Mark(0, 0, 0);

  /** The latest mark that this writer has fsynced; null before its first file. */
  private @Nullable Mark savedMark;

  private boolean dirty;
  private long blocks;
  private long flushedNanos;
  private long createdNanos;

  FolderWriter(Catalog catalog) throws IOException {
    this.folder = catalog.folder();
    this.number = catalog.lastNumber();
    this.keptFrom = catalog.keptFrom();
    RecordedRun last = catalog.lastRun();
    if (last != null) {
      origin = last.origin();
      position = last.end();
      mark = last.lastMark();
      if (catalog.lastDamage() == null) {
        BlockWriter.finish(last.lastFile());
      }
    }
    inheritedBytes = number == 0 ? 0 : Files.size(folder.resolve(FileNames.writes(number)));
  }

  /** Where the newest run comes from; null if the folder has none. */
  synchronized FileHeader.@Nullable Origin origin() {
    return origin;
  }

  /** Whether this writer has begun or continued a run. */
  synchronized boolean isRecording() {
    return file != null;
  }

  synchronized Revision position() {
    return position;
  }

  /** Begins a run after the mark's version. */
  synchronized void beginRun(String clusterId, Lineage lineage, Mark first, String gap)
      throws IOException {
    flush();
    long previousMillis = mark.receivedMillis();
    origin = new FileHeader.Origin(new SecureRandom().nextLong(), clusterId, lineage);
    position = lineage.revisionAt(first.version());
    mark = first;
    waiting.clear();
    createFile(previousMillis, gap, null);
  }

  /** Continues the run under a leader that has all its writes. */
  synchronized void continueRun(Lineage lineage) throws IOException {
    FileHeader.Origin before = Objects.requireNonNull(origin);
    if (file == null || !before.lineage().equals(lineage)) {
      flush();
      origin = new FileHeader.Origin(before.run(), before.clusterId(), lineage);
      waiting.clear();
      createFile(mark.receivedMillis(), "", null);
    }
  }

  /** Adds a write, or with no mutations only advances the position. */
  synchronized void append(List<Mutation> write, Revision reached) throws IOException {
    boolean full = false;
    if (reached.version() > position.version()) {
      full = openFile().add(write);
      position = reached;
      dirty = true;
    }
    advance(full);
  }

  /** Adds a mark of the run's current leader. It is written once the run has its version. */
  synchronized void addMark(Mark next) throws IOException {
    if (waiting.size() < MAX_WAITING_MARKS) {
      waiting.add(next);
    }
    advance(false);
  }

  /** For how long the cluster is known to have had a write that has not arrived. */
  synchronized long lagMillis() {
    Mark oldest = waiting.peek();
    return oldest == null ? 0 : System.currentTimeMillis() - oldest.receivedMillis();
  }

  private void advance(boolean full) throws IOException {
    while (!waiting.isEmpty() && waiting.element().version() <= position.version()) {
      accept(waiting.remove());
    }
    long nowNanos = System.nanoTime();
    if (full || nowNanos - flushedNanos >= FLUSH_NANOS) {
      flush();
      if (openFile().bytes() >= FILE_BYTES || nowNanos - createdNanos >= FILE_TIME.toNanos()) {
        createFile(mark.receivedMillis(), "", null);
      }
    }
  }

  private void accept(Mark next) throws IOException {
    long elapsedMillis = next.receivedMillis() - mark.receivedMillis();
    if (next.version() < mark.version()) {
      return;
    }
    if (elapsedMillis < 0 || elapsedMillis > MAX_MARK_STEP_MILLIS) {
      // Within a file, times must neither decrease nor jump: its span counts towards expiry.
      flush();
      long previousMillis = mark.receivedMillis();
      mark = next;
      createFile(previousMillis, "", null);
    } else if (next.version() > mark.version() || elapsedMillis >= IDLE_MARK_MILLIS) {
      mark = next;
      dirty = true;
    }
  }

  /** Call this before a base is downloaded. */
  synchronized BaseStart startBase() throws IOException {
    if (openFile().header().base() != null || openFile().bytes() > MAX_BYTES_BEFORE_BASE) {
      // Neither the previous base nor the writes in this file could expire while it is needed.
      flush();
      createFile(mark.receivedMillis(), "", null);
    }
    FileHeader header = openFile().header();
    return new BaseStart(header.origin().run(), header.number(), header.after().version());
  }

  /**
   * A snapshot has its leader's unconfirmed writes. They are confirmed once a leader that has kept
   * them all reports their versions as confirmed. The watch's position proves less, because a new
   * leader can keep a later write of the old epoch and lose an earlier one.
   */
  synchronized BaseState check(BaseStart start, Lineage ofBase, long version) throws IOException {
    if (start.run() != openFile().header().origin().run() || version < start.version()) {
      return BaseState.UNUSABLE;
    }
    if (ofBase.current().epoch() > lineage().current().epoch()) {
      return BaseState.PENDING;
    }
    if (!lineage().continues(ofBase, version)) {
      return BaseState.UNUSABLE;
    }
    return mark.version() >= version ? BaseState.CONFIRMED : BaseState.PENDING;
  }

  /** Renames and announces an fsynced base. Returns its path; null unless it is confirmed. */
  synchronized @Nullable Path publish(
      BaseStart start, Lineage ofBase, Path unfinished, FileHeader.Base base) throws IOException {
    if (check(start, ofBase, base.revision().version()) != BaseState.CONFIRMED) {
      return null;
    }
    flush();
    openFile().checkInPlace();
    while (Files.exists(folder.resolve(FileNames.base(number + 1)), LinkOption.NOFOLLOW_LINKS)) {
      // An incomplete copy of a folder can have a base without the header that announces it.
      createFile(mark.receivedMillis(), "", null);
    }
    Path path = folder.resolve(FileNames.base(number + 1));
    SavedFile.rename(unfinished, path);
    createFile(mark.receivedMillis(), "", base);
    return path;
  }

  /** Later headers say that the files with lower numbers have expired. */
  synchronized void expireBefore(long firstKept) {
    keptFrom = Math.max(keptFrom, firstKept);
  }

  /** As {@link #expireBefore}, and writes such a header now unless there is one. */
  synchronized void announceExpiry(long firstKept) throws IOException {
    expireBefore(firstKept);
    if (openFile().header().keptFrom() < firstKept) {
      flush();
      createFile(mark.receivedMillis(), "", null);
    }
  }

  /** The age of the latest fsynced mark; empty unless this writer records that run. */
  synchronized Optional<Duration> savedAge(long run) {
    if (savedMark == null || origin == null || origin.run() != run) {
      return Optional.empty();
    }
    long millis = System.currentTimeMillis() - savedMark.receivedMillis();
    return Optional.of(Duration.ofMillis(Math.max(0, millis)));
  }

  /** How many blocks this writer has fsynced. */
  synchronized long blocks() {
    return blocks;
  }

  /** Fsyncs what has arrived. */
  synchronized void flush() throws IOException {
    if (dirty) {
      BlockWriter current = openFile();
      try {
        current.flush(position, mark);
      } catch (IOException failed) {
        failure = failed;
        throw failed;
      }
      savedMark = mark;
      dirty = false;
      blocks++;
      flushedNanos = System.nanoTime();
    }
  }

  private void createFile(long previousMillis, String gap, FileHeader.@Nullable Base base)
      throws IOException {
    throwIfFailed();
    assert !dirty;
    BlockWriter previous = file;
    long previousBytes = previous == null ? inheritedBytes : previous.bytes();
    var header =
        new FileHeader(
            number + 1,
            keptFrom,
            new FileHeader.Previous(previousBytes, previousMillis, gap),
            Objects.requireNonNull(origin),
            position,
            mark,
            base);
    try (previous) {
      if (previous != null) {
        previous.checkInPlace();
      }
      file = BlockWriter.create(folder, header);
    } catch (IOException failed) {
      failure = failed;
      throw failed;
    }
    savedMark = mark;
    number++;
    createdNanos = System.nanoTime();
  }

  /** The lineage of the run's current leader. */
  synchronized Lineage lineage() {
    return Objects.requireNonNull(origin).lineage();
  }

  private BlockWriter openFile() throws IOException {
    throwIfFailed();
    return Objects.requireNonNull(file);
  }

  /** Repeats the failure that has ended this writer, on whichever thread that was. */
  synchronized void throwIfFailed() throws IOException {
    if (failure != null) {
      throw failure;
    }
  }

  /** Ends with an empty block, so that damage to the last writes cannot pass for a torn block. */
  @Override
  public synchronized void close() throws IOException {
    try (BlockWriter last = file) {
      if (last != null && failure == null) {
        flush();
        last.flush(position, mark);
      }
    } finally {
      failure = new IOException("the backup has stopped");
    }
  }
}
