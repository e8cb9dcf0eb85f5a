package io.quorate.log;

import io.quorate.core.identity.ClusterIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The directory with the data of one node. Only one process can have it open. Beside segments,
 * snapshots ({@link SnapshotFile}), the {@link ClockNote}, the {@link FailoverNote} and the {@link
 * ClusterFile} it has the file {@code identity}, big-endian:
 *
 * <pre>
 *  0            8            12              20           24           32           36
 *  +------------+------------+---------------+------------+------------+------------+
 *  | "QUORDATA" | format i32 | incarnation   | floor i32  | lease ns   | CRC32C of  |
 *  |            |            | i64           |            | i64        | the rest   |
 *  +------------+------------+---------------+------------+------------+------------+
 * </pre>
 *
 * That is format 3. If the cluster's time, by which values expire, differs from the machine's wall
 * clock, the file has format 4: before the checksum it has how far that time is ahead, ms i64. Once
 * nodes have come or gone, it has format 5, with the same fields: the log then says which nodes
 * count. Releases that do not know this refuse to open the directory.
 */
public final class DataDirectory implements AutoCloseable {

  static final String IDENTITY = "identity";

  /** Suffix of incomplete files, which the next start deletes. */
  static final String UNFINISHED = ".unfinished";

  private static final long MAGIC = 0x51554f5244415441L; // QUORDATA
  private static final int FORMAT = 3;
  private static final int FORMAT_WITH_TIME = 4;
  private static final int FORMAT_WITH_VOTES = 5;
  private static final int FORMAT_AT = 8;
  private static final int FORMAT_END = 12;
  private static final int AHEAD_AT = 32;
  private static final int MOST_IDENTITY_BYTES = 44;

  private final Storage storage;
  private volatile Identity identity;
  private boolean closed;
  private final boolean isNew;

  /**
   * Identifies the data of one node.
   *
   * @param incarnation random, from when the directory was made
   * @param floor the cluster's {@code MIN_WRITE_QUORUM}, which never changes
   * @param leaseNanos for how long a leader may rely on a reply of the node's latest process; 0
   *     before the first
   * @param aheadMillis how far the cluster's time is ahead of the machine's wall clock
   * @param votes whether nodes have come or gone since the cluster began
   */
  record Identity(long incarnation, int floor, long leaseNanos, long aheadMillis, boolean votes) {

    /** For a directory that no process has used yet. */
    Identity(long incarnation, int floor) {
      this(incarnation, floor, 0, 0, false);
    }
  }

  private DataDirectory(Storage storage, Identity identity, boolean isNew) {
    this.storage = storage;
    this.identity = identity;
    this.isNew = isNew;
  }

  /** Opens a directory of the machine's file system as {@link #open(Storage, int, long)} does. */
  public static DataDirectory open(Path path, int floor, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    return open(RealStorage.make(path), floor, newIncarnation);
  }

  /**
   * Opens the directory, and makes it a data directory if it is empty.
   *
   * @param floor {@code MIN_WRITE_QUORUM}
   * @param newIncarnation the incarnation, if the directory is made now
   * @throws RefusedException when another process has it open, when it was made for another floor,
   *     or when it has files but is not a data directory
   * @throws CorruptionException when its identity cannot be read
   */
  public static DataDirectory open(Storage storage, int floor, long newIncarnation)
      throws RefusedException, CorruptionException, IOException {
    if (!storage.lock()) {
      throw new RefusedException(storage.name() + " is in use by another process");
    }
    boolean opened = false;
    try {
      Identity found = identity(storage);
      Identity identity = found == null ? new Identity(newIncarnation, floor) : found;
      if (found == null) {
        make(storage, identity);
      } else if (found.floor() != floor) {
        throw new RefusedException(
            String.format(
                Locale.ROOT,
                "%s was made for MIN_WRITE_QUORUM=%d, not %d, and that stays for the life of a"
                    + " cluster",
                storage.name(),
                found.floor(),
                floor));
      }
      SeveralLogs.join(storage, identity);
      ForeignDigits.rename(storage);
      opened = true;
      return new DataDirectory(storage, identity, found == null);
    } finally {
      if (!opened) {
        storage.close();
      }
    }
  }

  /** Random id of the data, from when the directory was made. */
  public long incarnation() {
    return identity.incarnation();
  }

  /** {@code MIN_WRITE_QUORUM} of the cluster. */
  public int floor() {
    return identity.floor();
  }

  /** For how long a leader may rely on a reply of the latest process; 0: there was none. */
  public long leaseNanos() {
    return identity.leaseNanos();
  }

  /**
   * Stores for how long a leader may rely on a reply of this process. Has no effect after {@link
   * #close}. Any thread.
   */
  public synchronized void noteLease(long leaseNanos) throws IOException {
    note(leaseNanos, identity.aheadMillis(), identity.votes());
  }

  /**
   * Stores that nodes have come or gone, so that no release that does not know this opens the
   * directory. Has no effect after {@link #close}. Any thread.
   */
  synchronized void noteVotes() throws IOException {
    note(identity.leaseNanos(), identity.aheadMillis(), true);
  }

  private void note(long leaseNanos, long aheadMillis, boolean votes) throws IOException {
    Identity noted =
        new Identity(identity.incarnation(), identity.floor(), leaseNanos, aheadMillis, votes);
    if (!closed && !noted.equals(identity)) {
      make(storage, noted);
      identity = noted;
    }
  }

  /** How far the cluster's time was ahead of the machine's wall clock when that was last stored. */
  public long aheadMillis() {
    return identity.aheadMillis();
  }

  /** The last stored time; null where there is none or it is damaged. */
  public @Nullable ClockNote clockNote() throws IOException {
    return ClockNote.read(storage);
  }

  /**
   * Stores the time, and how far the cluster's time is ahead of the machine's wall clock. Has no
   * effect after {@link #close}. Any thread.
   */
  public synchronized void noteTime(ClockNote note, long aheadMillis) throws IOException {
    if (!closed) {
      note(identity.leaseNanos(), aheadMillis, identity.votes());
      note.write(storage);
    }
  }

  /** Whether its cluster elects a new leader by itself; null if this node has never known. */
  public @Nullable Boolean automaticFailover() throws IOException {
    return FailoverNote.read(storage);
  }

  /** Stores what this node has learned about that. Has no effect after {@link #close}. */
  public synchronized void noteFailover(boolean automatic) throws IOException {
    if (!closed) {
      FailoverNote.write(storage, automatic);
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

  /** Whether the directory was empty before it was opened. */
  public boolean isNew() {
    return isNew;
  }

  /** Where the directory is, for messages. */
  public String name() {
    return storage.name();
  }

  Storage storage() {
    return storage;
  }

  /** Unlocks the directory. {@link Log#close} does this too. */
  @Override
  public synchronized void close() throws IOException {
    closed = true;
    storage.close();
  }

  /** Reads the identity; null when the directory is empty. */
  static @Nullable Identity identity(StoredFiles storage)
      throws RefusedException, CorruptionException, IOException {
    List<String> files = storage.list();
    if (!files.contains(IDENTITY)) {
      if (files.stream().allMatch(file -> file.endsWith(UNFINISHED))) {
        return null;
      }
      throw new RefusedException(storage.name() + " is neither empty nor a data directory");
    }
    ByteBuffer bytes = ByteBuffer.allocate(MOST_IDENTITY_BYTES + 1);
    try (StorageFile file = storage.openToRead(IDENTITY)) {
      file.read(bytes, 0);
    }
    bytes.flip();
    boolean named = bytes.remaining() >= FORMAT_END && bytes.getLong(0) == MAGIC;
    int format = named ? bytes.getInt(FORMAT_AT) : FORMAT;
    if (format < FORMAT || format > FORMAT_WITH_VOTES) {
      throw new RefusedException(
          String.format(
              Locale.ROOT,
              "%s has format %d, and this program reads %d to %d%s",
              storage.name(),
              format,
              FORMAT,
              FORMAT_WITH_VOTES,
              format > FORMAT_WITH_VOTES
                  ? ": a later release stored what this one does not know, and only that one, or"
                      + " one after it, can open it"
                  : ""));
    }
    int crcAt = format == FORMAT ? AHEAD_AT : AHEAD_AT + Long.BYTES;
    if (!named
        || bytes.remaining() != crcAt + Integer.BYTES
        || bytes.getInt(crcAt) != Checksum.of(bytes, 0, crcAt)) {
      throw new CorruptionException(IDENTITY, 0, "not what was written");
    }
    long aheadMillis = format == FORMAT ? 0 : bytes.getLong(AHEAD_AT);
    return new Identity(
        bytes.getLong(12),
        bytes.getInt(20),
        bytes.getLong(24),
        aheadMillis,
        format == FORMAT_WITH_VOTES);
  }

  /** Writes the identity. Before that, the directory does not count as a data directory. */
  static void make(Storage storage, Identity identity) throws IOException {
    boolean withTime = identity.aheadMillis() != 0 || identity.votes();
    ByteBuffer bytes = ByteBuffer.allocate(MOST_IDENTITY_BYTES);
    bytes
        .putLong(MAGIC)
        .putInt(identity.votes() ? FORMAT_WITH_VOTES : withTime ? FORMAT_WITH_TIME : FORMAT);
    bytes.putLong(identity.incarnation()).putInt(identity.floor()).putLong(identity.leaseNanos());
    if (withTime) {
      bytes.putLong(identity.aheadMillis());
    }
    bytes.putInt(Checksum.of(bytes, 0, bytes.position())).flip();
    replace(storage, IDENTITY, bytes);
  }

  /** Replaces a small file atomically and durably. */
  static void replace(Storage storage, String name, ByteBuffer bytes) throws IOException {
    String unfinished = name + UNFINISHED;
    try (StorageFile file = storage.create(unfinished)) {
      file.write(bytes, 0);
      file.fsync();
    }
    storage.rename(unfinished, name);
    storage.fsyncDirectory();
  }
}
