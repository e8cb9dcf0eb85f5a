package io.quorate.log.offline;

import io.quorate.core.data.Mutation;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.FailoverFile;
import io.quorate.log.directory.SecuredFile;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.UnsecuredStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates a data directory from a snapshot file. */
public final class Restore {

  /**
   * Start position of a restored log. A log that starts at 0 would count as complete without a
   * snapshot.
   */
  private static final long POSITION = 1;

  private Restore() {}

  /**
   * Checks the complete snapshot and creates a data directory with its state, a new incarnation and
   * the same {@code MIN_WRITE_QUORUM}. After an interruption, no node starts on the directory, and
   * the restore can be repeated in it.
   *
   * @param directory empty or missing
   * @return what was restored
   * @throws RefusedException when the directory is not empty or the snapshot is in it, or when the
   *     snapshot is not a standalone file
   * @throws CorruptionException when the snapshot is damaged; nothing is changed in that case
   */
  public static SnapshotFile.Summary run(Path snapshot, Path directory, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    if (Files.exists(directory) && snapshot.toRealPath().startsWith(directory.toRealPath())) {
      throw new RefusedException(snapshot + " is in the directory that is to be made; move it out");
    }
    String name = snapshot.toString();
    try (FileChannel in = FileChannel.open(snapshot);
        RestoreTarget target = RestoreTarget.claim(directory)) {
      try {
        checkStandalone(name, SnapshotFile.read(name, in, Snapshots.VERIFY_ONLY));
      } catch (RefusedException | CorruptionException unusable) {
        target.abandon();
        throw unusable;
      }
      return fromStream(name, in.position(0), target, newIncarnation);
    }
  }

  /**
   * Like {@link #run}, for a snapshot that can be read only once. If it is damaged, the restore
   * counts as interrupted, because a pipe whose sender was stopped looks the same.
   */
  public static SnapshotFile.Summary fromStream(
      String name, ReadableByteChannel snapshot, RestoreTarget target, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    Storage storage = target.clear();
    SnapshotFile.Summary summary = writeSnapshot(storage, name, snapshot, newIncarnation);
    SnapshotFile.Head head = summary.head();
    writeLog(storage, newIncarnation);
    FailoverFile.write(storage, true); // the default for new clusters
    if (head.unsecuredStart() != UnsecuredStart.ALLOW) {
      SecuredFile.write(storage, head.unsecuredStart());
    }
    DataDirectory.writeIdentity(
        storage,
        new DirectoryIdentity(newIncarnation, head.minWriteQuorum(), 0, 0, DataDirectory.FORMAT));
    storage.delete(DataDirectory.UNFINISHED_RESTORE);
    return summary;
  }

  /** The members in the backup that a directory was restored from; empty if they are unknown. */
  public static List<String> membersOfBackup(Path directory) {
    Path snapshot = directory.resolve(Snapshots.name(POSITION));
    try (FileChannel in = FileChannel.open(snapshot)) {
      return SnapshotFile.readHead(snapshot.toString(), in).members();
    } catch (IOException | CorruptionException replaced) {
      return List.of();
    }
  }

  private static void checkStandalone(String name, SnapshotFile.Summary summary)
      throws RefusedException {
    if (summary.through() > 0) {
      throw new RefusedException(
          name
              + " is part of a data directory, and is incomplete without the log there; save a snapshot with backup --data-dir");
    }
  }

  /** Restores a snapshot that was already checked. Closes the storage. */
  public static void into(Storage storage, Path snapshot, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    try (RestoreTarget target = RestoreTarget.claim(storage, List.of());
        FileChannel in = FileChannel.open(snapshot)) {
      fromStream(snapshot.toString(), in, target, incarnation);
    }
  }

  /**
   * Writes a header-only first segment. If the snapshot is lost, this segment shows that the log
   * does not start at 0.
   */
  private static void writeLog(Storage storage, long incarnation) throws IOException {
    try (StorageFile out = storage.create(SegmentFormat.name(1))) {
      out.write(SegmentFormat.header(1, POSITION, incarnation), 0);
      out.fsync();
    }
  }

  private static SnapshotFile.Summary writeSnapshot(
      Storage storage, String name, ReadableByteChannel snapshot, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    String file = Snapshots.name(POSITION);
    String unfinished = file + Storage.UNFINISHED;
    SnapshotFile.Summary summary;
    try (StorageFile out = storage.create(unfinished)) {
      Copy copy = new Copy(incarnation, out);
      summary = SnapshotFile.read(name, snapshot, copy);
      checkStandalone(name, summary);
      copy.end();
      out.fsync();
    } catch (RefusedException | CorruptionException unusable) {
      storage.delete(unfinished);
      throw unusable;
    }
    Snapshots.read(storage, unfinished, incarnation, Snapshots.VERIFY_ONLY);
    storage.rename(unfinished, file);
    return summary;
  }

  /** Writes the entries it receives to a new snapshot, which begins a log. */
  private static final class Copy implements SnapshotFile.Visitor {

    private final long incarnation;
    private final StorageFile out;
    private SnapshotFile.@Nullable Writer writer;
    private long offset;

    /** The first write that failed; none is tried after it, and {@link #end} throws it. */
    private @Nullable IOException failure;

    Copy(long incarnation, StorageFile out) {
      this.incarnation = incarnation;
      this.out = out;
    }

    @Override
    public void head(SnapshotFile.Head head) {
      writer =
          new SnapshotFile.Writer(
              new SnapshotFile.Head(
                  incarnation, head.minWriteQuorum(), POSITION, head.state(), head.members()));
      append(writer.bytes());
    }

    @Override
    public void entry(Mutation mutation) {
      SnapshotFile.Writer started = requireWriter();
      if (started.add(mutation)) {
        append(started.bytes());
      }
    }

    void end() throws IOException {
      append(requireWriter().end(0));
      if (failure != null) {
        throw failure;
      }
    }

    private SnapshotFile.Writer requireWriter() {
      return Objects.requireNonNull(writer, "an entry before the head");
    }

    private void append(ByteBuffer bytes) {
      int length = bytes.remaining();
      if (failure == null) {
        try {
          out.write(bytes, offset);
        } catch (IOException error) {
          failure = error;
        }
      }
      offset += length;
    }
  }
}
