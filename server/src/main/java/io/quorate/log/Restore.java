package io.quorate.log;

import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.ReadableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Makes a data directory from a snapshot file. */
public final class Restore {

  /**
   * Where the log of a restored directory begins. It is not 0, as a log from 0 on counts as
   * complete without a snapshot.
   */
  private static final long POSITION = 1;

  /**
   * Created first: a directory that has this file but no identity is a restore that did not finish.
   */
  static final String ATTEMPT = "restore" + DataDirectory.UNFINISHED;

  private Restore() {}

  /**
   * Checks the complete snapshot and makes a data directory with its state, a new incarnation and
   * the same {@code MIN_WRITE_QUORUM}. An interrupted restore leaves no data directory, and can be
   * repeated in the same place.
   *
   * @param directory empty or missing
   * @return what was restored
   * @throws RefusedException when the directory is not empty or the snapshot is in it, or when the
   *     snapshot is not a standalone file
   * @throws CorruptionException when the snapshot is damaged; then nothing was made
   */
  public static SnapshotFile.Summary run(Path snapshot, Path directory, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    SnapshotFile.Summary summary;
    try (FileChannel in = FileChannel.open(snapshot)) {
      summary = SnapshotFile.read(snapshot.toString(), in, Snapshots.NOBODY);
    }
    checkStandalone(snapshot.toString(), summary);
    checkDirectory(directory);
    if (Files.exists(directory) && snapshot.toRealPath().startsWith(directory.toRealPath())) {
      throw new RefusedException(snapshot + " is in the directory that is to be made");
    }
    into(RealStorage.make(directory), snapshot, newIncarnation);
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
    return into(RealStorage.make(directory), name, snapshot, newIncarnation);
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
  static void into(Storage storage, Path snapshot, long incarnation)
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
      SnapshotFile.Summary summary = writeSnapshot(storage, name, snapshot, incarnation);
      writeLog(storage, incarnation);
      FailoverNote.write(storage, true); // as in every cluster that is made now
      DataDirectory.make(storage, new DataDirectory.Identity(incarnation, summary.head().floor()));
      storage.delete(ATTEMPT);
      return summary;
    } finally {
      storage.close();
    }
  }

  private static void checkEmpty(Storage storage) throws RefusedException, IOException {
    List<String> files = storage.list();
    boolean cameToNothing = files.contains(ATTEMPT) && !files.contains(DataDirectory.IDENTITY);
    if (!cameToNothing
        && !files.stream().allMatch(file -> file.endsWith(DataDirectory.UNFINISHED))) {
      throw new RefusedException(storage.name() + " is not empty");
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
   * Writes a first segment without room for records: if the snapshot gets lost, it shows that the
   * log does not begin at 0.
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
    String unfinished = file + DataDirectory.UNFINISHED;
    SnapshotFile.Summary summary;
    try (StorageFile out = storage.create(unfinished)) {
      Copy copy = new Copy(incarnation, out);
      summary = SnapshotFile.read(name, snapshot, copy);
      checkStandalone(name, summary);
      copy.end();
      out.fsync();
    } catch (RefusedException | CorruptionException unusable) {
      storage.delete(unfinished);
      storage.delete(ATTEMPT);
      throw unusable;
    }
    Snapshots.read(storage, unfinished, incarnation, Snapshots.NOBODY);
    storage.rename(unfinished, file);
    return summary;
  }

  /** Writes the entries it receives to a new snapshot, which begins a log. */
  private static final class Copy implements SnapshotFile.Visitor {

    private final long incarnation;
    private final StorageFile out;
    private SnapshotFile.@Nullable Writer writer;
    private long place;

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
              new SnapshotFile.Head(incarnation, head.floor(), POSITION, head.state()));
      append(writer.bytes());
    }

    @Override
    public void held(Mutation mutation) {
      SnapshotFile.Writer begun = begun();
      if (begun.add(mutation)) {
        append(begun.bytes());
      }
    }

    void end() throws IOException {
      append(begun().end(0));
      if (failure != null) {
        throw failure;
      }
    }

    private SnapshotFile.Writer begun() {
      if (writer == null) {
        throw new IllegalStateException("an entry before the head");
      }
      return writer;
    }

    private void append(ByteBuffer bytes) {
      int length = bytes.remaining();
      if (failure == null) {
        try {
          out.write(bytes, place);
        } catch (IOException wrong) {
          failure = wrong;
        }
      }
      place += length;
    }
  }
}
