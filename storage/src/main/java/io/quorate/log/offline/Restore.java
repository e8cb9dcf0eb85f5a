package io.quorate.log.offline;

import io.quorate.core.data.Mutation;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.FailoverFile;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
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

  /**
   * Marker that is created first. A directory with this file but no identity is an unfinished
   * restore.
   */
  public static final String ATTEMPT = "restore" + Storage.UNFINISHED;

  private Restore() {}

  /**
   * Checks the complete snapshot and creates a data directory with its state, a new incarnation and
   * the same {@code MIN_WRITE_QUORUM}. An interrupted restore leaves no data directory, and can be
   * repeated in the same directory.
   *
   * @param directory empty or missing
   * @return what was restored
   * @throws RefusedException when the directory is not empty or the snapshot is in it, or when the
   *     snapshot is not a standalone file
   * @throws CorruptionException when the snapshot is damaged; nothing is created in that case
   */
  public static SnapshotFile.Summary run(Path snapshot, Path directory, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    SnapshotFile.Summary summary;
    try (FileChannel in = FileChannel.open(snapshot)) {
      summary = SnapshotFile.read(snapshot.toString(), in, Snapshots.VERIFY_ONLY);
    }
    checkStandalone(snapshot.toString(), summary);
    checkDirectory(directory);
    if (Files.exists(directory) && snapshot.toRealPath().startsWith(directory.toRealPath())) {
      throw new RefusedException(snapshot + " is in the directory that is to be made");
    }
    into(FileSystemStorage.createForOwner(directory), snapshot, newIncarnation);
    return summary;
  }

  /**
   * Like {@link #run}, for a snapshot that can be read only once. If it is damaged, the directory
   * is left without data.
   */
  public static SnapshotFile.Summary fromStream(
      String name, ReadableByteChannel snapshot, Path directory, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    checkDirectory(directory);
    return into(FileSystemStorage.createForOwner(directory), name, snapshot, newIncarnation);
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
          name + " is part of a data directory, and is incomplete without the log there");
    }
  }

  private static void checkDirectory(Path directory) throws RefusedException {
    if (Files.exists(directory) && !Files.isDirectory(directory)) {
      throw new RefusedException(directory + " is not a directory");
    }
  }

  /** Restores a snapshot that was already checked. Closes the storage. */
  public static void into(Storage storage, Path snapshot, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    try (FileChannel in = FileChannel.open(snapshot)) {
      into(storage, snapshot.toString(), in, incarnation);
    }
  }

  private static SnapshotFile.Summary into(
      Storage storage, String name, ReadableByteChannel snapshot, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    try {
      checkEmpty(storage); // before the lock leaves a file there
      if (!storage.lock()) {
        throw new RefusedException(storage.name() + " is in use by another process");
      }
      checkEmpty(storage); // another restore may just have finished
      begin(storage);
      Written written = writeSnapshot(storage, name, snapshot, incarnation);
      SnapshotFile.Summary summary = written.summary();
      writeLog(storage, incarnation);
      FailoverFile.write(storage, true); // the default for new clusters
      DataDirectory.writeIdentity(
          storage,
          new DirectoryIdentity(
              incarnation, summary.head().minWriteQuorum(), 0, 0, written.format()));
      storage.delete(ATTEMPT);
      return summary;
    } finally {
      storage.close();
    }
  }

  private static void checkEmpty(Storage storage) throws RefusedException, IOException {
    List<String> files = storage.list();
    boolean wasInterrupted = files.contains(ATTEMPT) && !files.contains(DataDirectory.IDENTITY);
    String existing = DataDirectory.firstFinished(files);
    if (!wasInterrupted && existing != null) {
      throw new RefusedException(storage.name() + " is not empty: it has " + existing);
    }
  }

  private static void begin(Storage storage) throws IOException {
    storage.create(ATTEMPT).close();
    storage.fsyncDirectory();
    for (String file : storage.list()) {
      if (!file.equals(ATTEMPT)) {
        storage.delete(file);
      }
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

  /** A snapshot, and the directory format that its entries need. */
  private record Written(SnapshotFile.Summary summary, int format) {}

  private static Written writeSnapshot(
      Storage storage, String name, ReadableByteChannel snapshot, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    String file = Snapshots.name(POSITION);
    String unfinished = file + Storage.UNFINISHED;
    Written written;
    try (StorageFile out = storage.create(unfinished)) {
      Copy copy = new Copy(incarnation, out);
      SnapshotFile.Summary summary = SnapshotFile.read(name, snapshot, copy);
      checkStandalone(name, summary);
      copy.end();
      out.fsync();
      written = new Written(summary, copy.format);
    } catch (RefusedException | CorruptionException unusable) {
      storage.delete(unfinished);
      storage.delete(ATTEMPT);
      throw unusable;
    }
    Snapshots.read(storage, unfinished, incarnation, Snapshots.VERIFY_ONLY);
    storage.rename(unfinished, file);
    return written;
  }

  /** Writes the entries it receives to a new snapshot, which begins a log. */
  private static final class Copy implements SnapshotFile.Visitor {

    private final long incarnation;
    private final StorageFile out;
    private SnapshotFile.@Nullable Writer writer;
    private long offset;
    private int format;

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
      format = Math.max(format, DataDirectory.formatFor(mutation));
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
