package io.quorate.log.directory;

import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.migration.LocalizedNames;
import io.quorate.log.migration.LogMerger;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of one node. Only one process can have it open. Besides segments, snapshots
 * ({@code SnapshotFile}), the {@link LogSeal}, the {@link ClockRecord}, the {@link FailoverFile}
 * and the {@link ClusterFile} it has the file {@code identity}, big-endian:
 *
 * <pre>
 *  0            8            12            20          24           32           40         44
 *  +------------+------------+-------------+-----------+------------+------------+----------+
 *  | "QUORDATA" | format i32 | incarnation | floor i32 | read lease | clock      | CRC32C   |
 *  |            |            | i64         |           | ns i64     | offset i64 | of these |
 *  +------------+------------+-------------+-----------+------------+------------+----------+
 * </pre>
 *
 * The clock offset, in ms, is how far the cluster time is ahead of the machine's wall clock. Format
 * 3 lacks that field. Otherwise, formats 3 to 8 only have fewer kinds of records than {@value
 * #FORMAT}, to which {@code Log.migrate} raises them.
 */
public final class DataDirectory implements AutoCloseable {

  public static final String IDENTITY = "identity";

  /** The marker that a restore creates first, and deletes after it has written the identity. */
  public static final String UNFINISHED_RESTORE = "restore" + Storage.UNFINISHED;

  /**
   * The files of rolled-back writes. They may be the only copy of those writes, so they stay when a
   * node is rebuilt, and a directory that has nothing else counts as empty.
   */
  public static final Pattern ROLLBACK_FILE =
      Pattern.compile("rollback-[0-9.]+-[0-9.]+(-partial)?\\.jsonl");

  private static final long MAGIC = 0x51554f5244415441L; // QUORDATA

  /** The format that this release writes. */
  public static final int FORMAT = 9;

  private static final int OLDEST_FORMAT = 3;
  private static final int FIRST_FORMAT_WITH_CLOCK_OFFSET = 4;
  private static final int FORMAT_OFFSET = 8;
  private static final int FORMAT_END = 12;
  private static final int CLOCK_AHEAD_OFFSET = 32;
  static final int MAX_IDENTITY_BYTES = 44;

  private final Storage storage;
  private volatile DirectoryIdentity identity;
  private boolean closed;

  private DataDirectory(Storage storage, DirectoryIdentity identity) {
    this.storage = storage;
    this.identity = identity;
  }

  /** Opens a directory of the machine's file system as {@link #open(Storage, int, long)} does. */
  public static DataDirectory open(Path path, int minWriteQuorum, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    return open(FileSystemStorage.createDirectory(path), minWriteQuorum, newIncarnation);
  }

  /**
   * Opens the directory, and initialises it if it is empty.
   *
   * @param minWriteQuorum {@code MIN_WRITE_QUORUM}
   * @param newIncarnation the incarnation, if the directory is initialised now
   * @throws RefusedException when another process has it open, when it was created with another
   *     minimum write quorum, or when it has files but is not a data directory, as after an
   *     interrupted restore
   * @throws CorruptionException when its identity cannot be read
   */
  public static DataDirectory open(Storage storage, int minWriteQuorum, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    if (!storage.lock()) {
      throw new RefusedException(storage.name() + " is in use by another process");
    }
    boolean opened = false;
    try {
      Quarantine.complete(storage);
      DirectoryIdentity found = identity(storage);
      DirectoryIdentity identity =
          found == null
              ? new DirectoryIdentity(newIncarnation, minWriteQuorum, 0, 0, FORMAT)
              : found;
      if (found == null) {
        writeIdentity(storage, identity);
      } else if (found.minWriteQuorum() != minWriteQuorum) {
        throw new RefusedException(
            String.format(
                Locale.ROOT,
                "%s was created with MIN_WRITE_QUORUM=%d, not %d; start with the original value, and"
                    + " change min_write_quorum with PATCH /v1/config",
                storage.name(),
                found.minWriteQuorum(),
                minWriteQuorum));
      }
      try {
        IdentityJournal.finish(storage);
      } catch (NoSpaceException full) {
        // The copy stays, and the next overwrite or start tries again.
      }
      LogSeal.deleteIfStale(storage);
      LogMerger.merge(storage, identity);
      LocalizedNames.rename(storage);
      opened = true;
      return new DataDirectory(storage, identity);
    } finally {
      if (!opened) {
        storage.close();
      }
    }
  }

  /** The random ID that the directory was given when it was created. */
  public long incarnation() {
    return identity.incarnation();
  }

  /** The {@code MIN_WRITE_QUORUM} with which the cluster was created. */
  public int minWriteQuorum() {
    return identity.minWriteQuorum();
  }

  /** How long a leader may rely on a response from the latest process; 0 if there was none. */
  public long readLeaseNanos() {
    return identity.readLeaseNanos();
  }

  /**
   * Stores how long a leader may rely on a response from this process. Has no effect after {@link
   * #close}. Any thread.
   */
  public synchronized void storeReadLease(long readLeaseNanos) throws IOException {
    updateIdentity(readLeaseNanos, identity.clockOffsetMillis());
  }

  public int format() {
    return identity.format();
  }

  /**
   * Raises the format to {@link #FORMAT}, so that releases that would misread the log refuse the
   * directory. Needs no free space, unless the file system copies on write.
   */
  public synchronized void raiseFormat() throws IOException {
    if (identity.format() < FORMAT) {
      storeIdentity(
          new DirectoryIdentity(
              identity.incarnation(),
              identity.minWriteQuorum(),
              identity.readLeaseNanos(),
              identity.clockOffsetMillis(),
              FORMAT));
    }
  }

  /** Needs no free space, unless the file system copies on write. */
  private void storeIdentity(DirectoryIdentity next) throws IOException {
    try {
      writeIdentity(storage, next);
    } catch (NoSpaceException full) {
      IdentityJournal.overwrite(storage, encode(next));
    }
    identity = next;
  }

  private void updateIdentity(long readLeaseNanos, long clockOffsetMillis) throws IOException {
    DirectoryIdentity updated =
        new DirectoryIdentity(
            identity.incarnation(),
            identity.minWriteQuorum(),
            readLeaseNanos,
            clockOffsetMillis,
            identity.format());
    if (!closed && !updated.equals(identity)) {
      storeIdentity(updated);
    }
  }

  /** The last stored offset of the cluster time from the machine's wall clock. */
  public long clockOffsetMillis() {
    return identity.clockOffsetMillis();
  }

  /** The last stored time; null where there is none or it is damaged. */
  public @Nullable ClockRecord clockRecord() throws IOException {
    return ClockRecord.read(storage);
  }

  /**
   * Stores the clock record and the offset of the cluster time from the machine's wall clock. Has
   * no effect after {@link #close}. Any thread.
   */
  public synchronized void storeClock(ClockRecord clock, long clockOffsetMillis)
      throws IOException {
    if (!closed) {
      updateIdentity(identity.readLeaseNanos(), clockOffsetMillis);
      clock.write(storage);
    }
  }

  /** Whether the cluster uses automatic failover; null if the mode was never stored. */
  public @Nullable Boolean automaticFailover() throws IOException {
    return FailoverFile.read(storage);
  }

  /** Stores the cluster's failover mode. Has no effect after {@link #close}. */
  public synchronized void storeFailover(boolean automatic) throws IOException {
    if (!closed) {
      FailoverFile.write(storage, automatic);
    }
  }

  /** Replaces a small file. Has no effect after {@link #close}. */
  synchronized void store(String name, ByteBuffer bytes) throws IOException {
    if (!closed) {
      replace(storage, name, bytes);
    }
  }

  /** The cluster that the data belongs to. */
  public ClusterIdentity cluster() throws CorruptionException, IOException {
    return ClusterFile.read(storage);
  }

  /** Stores the cluster that the data belongs to. */
  public synchronized void storeCluster(ClusterIdentity cluster) throws IOException {
    if (closed) {
      throw new ClosedChannelException();
    }
    ClusterFile.write(storage, cluster);
  }

  /** The directory's location, for messages. */
  public String name() {
    return storage.name();
  }

  public Storage storage() {
    return storage;
  }

  /** Makes all further stores have no effect, but keeps the lock. */
  public synchronized void stopStoring() {
    closed = true;
  }

  /** Unlocks the directory. Closing the log does this too. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    storage.close();
  }

  /**
   * The first of these files, in quotes, that keeps a directory from counting as empty; null if
   * none does.
   */
  public static @Nullable String firstFinished(List<String> files) {
    return files.stream()
        .filter(file -> !file.endsWith(Storage.UNFINISHED))
        .sorted()
        .findFirst()
        .map(file -> '"' + file.replaceAll("\\p{Cntrl}", "?") + '"')
        .orElse(null);
  }

  /** Whether a restore has begun to write these files, and has not finished. */
  public static boolean hasUnfinishedRestore(List<String> files) {
    return files.contains(UNFINISHED_RESTORE) && !files.contains(IDENTITY);
  }

  /** Reads the identity; null when the directory is empty. */
  public static @Nullable DirectoryIdentity identity(StoredFiles storage)
      throws RefusedException, CorruptionException, IOException {
    List<String> files = storage.list();
    if (hasUnfinishedRestore(files)) {
      // Otherwise a node would serve an empty store in place of the backup.
      throw new RefusedException(
          storage.name()
              + " has an unfinished restore; run the restore again, or empty the directory to"
              + " start without the backup's data");
    }
    if (!files.contains(IDENTITY)) {
      String existing =
          firstFinished(files.stream().filter(ROLLBACK_FILE.asMatchPredicate().negate()).toList());
      if (existing == null || Quarantine.hasEmptied(files)) {
        return null;
      }
      if (files.contains(ClusterFile.FILE) && files.stream().anyMatch(SegmentFormat::isName)) {
        throw new CorruptionException(IDENTITY, 0, "the file is missing");
      }
      throw new RefusedException(
          storage.name()
              + " is neither empty nor a data directory: it has "
              + existing
              + ", but no file named "
              + IDENTITY
              + "; move that away, or choose another directory");
    }
    ByteBuffer bytes = storage.read(IDENTITY, MAX_IDENTITY_BYTES + 1);
    if (!isIntactIdentity(bytes)) {
      bytes = Objects.requireNonNullElse(IdentityJournal.pending(storage), bytes);
    }
    int format = hasMagic(bytes) ? bytes.getInt(FORMAT_OFFSET) : FORMAT;
    if ((format < OLDEST_FORMAT || format > FORMAT) && !isOfKnownFormat(bytes)) {
      throw new RefusedException(
          String.format(
              Locale.ROOT,
              "%s has format %d, and this program reads %d to %d%s",
              storage.name(),
              format,
              OLDEST_FORMAT,
              FORMAT,
              format > FORMAT
                  ? ": a newer release wrote it; open it with that release or a later one"
                  : ""));
    }
    if (!isIntactIdentity(bytes)) {
      throw new CorruptionException(IDENTITY, 0, "the file is damaged");
    }
    long clockOffsetMillis = format == OLDEST_FORMAT ? 0 : bytes.getLong(CLOCK_AHEAD_OFFSET);
    return new DirectoryIdentity(
        bytes.getLong(12), bytes.getInt(20), bytes.getLong(24), clockOffsetMillis, format);
  }

  private static boolean hasMagic(ByteBuffer bytes) {
    return bytes.remaining() >= FORMAT_END && bytes.getLong(0) == MAGIC;
  }

  /** Whether the bytes have the length of an identity in their format, and its checksum. */
  static boolean isIntactIdentity(ByteBuffer bytes) {
    if (!hasMagic(bytes)) {
      return false;
    }
    int crcOffset =
        bytes.getInt(FORMAT_OFFSET) == OLDEST_FORMAT
            ? CLOCK_AHEAD_OFFSET
            : CLOCK_AHEAD_OFFSET + Long.BYTES;
    return bytes.remaining() == crcOffset + Integer.BYTES
        && bytes.getInt(crcOffset) == Checksum.of(bytes, 0, crcOffset);
  }

  /** Whether the checksum matches with a known format number, whichever number the file has. */
  private static boolean isOfKnownFormat(ByteBuffer identity) {
    ByteBuffer copy = ByteBuffer.allocate(identity.limit()).put(0, identity, 0, identity.limit());
    int crcOffset = identity.limit() - Integer.BYTES;
    for (int format = OLDEST_FORMAT; format <= FORMAT; format++) {
      if (identity.getInt(crcOffset)
          == Checksum.of(copy.putInt(FORMAT_OFFSET, format), 0, crcOffset)) {
        return true;
      }
    }
    return false;
  }

  /** Writes the identity file, which makes the directory a data directory. */
  public static void writeIdentity(Storage storage, DirectoryIdentity identity) throws IOException {
    replace(storage, IDENTITY, encode(identity));
  }

  private static ByteBuffer encode(DirectoryIdentity identity) {
    ByteBuffer bytes = ByteBuffer.allocate(MAX_IDENTITY_BYTES);
    bytes
        .putLong(MAGIC)
        .putInt(Math.max(identity.format(), FIRST_FORMAT_WITH_CLOCK_OFFSET))
        .putLong(identity.incarnation())
        .putInt(identity.minWriteQuorum())
        .putLong(identity.readLeaseNanos())
        .putLong(identity.clockOffsetMillis());
    return bytes.putInt(Checksum.of(bytes, 0, bytes.position())).flip();
  }

  /** Replaces a small file atomically and durably. */
  static void replace(Storage storage, String name, ByteBuffer bytes) throws IOException {
    String unfinished = name + Storage.UNFINISHED;
    try (StorageFile file = storage.create(unfinished)) {
      file.write(bytes, 0);
      file.fsync();
    }
    storage.rename(unfinished, name);
    storage.fsyncDirectory();
  }
}
