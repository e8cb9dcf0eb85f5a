package io.quorate.log.directory;

import io.quorate.log.migration.LocalizedNames;
import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The file {@code seal} of a data directory: a position through which the log was fsynced. A log
 * that ends earlier is damaged, not torn. Big-endian.
 *
 * <pre>
 *  0            8                 16             24                   28
 *  +------------+-----------------+--------------+--------------------+
 *  | "QUORSEAL" | incarnation i64 | position i64 | CRC32C of the rest |
 *  +------------+-----------------+--------------+--------------------+
 * </pre>
 *
 * The file is overwritten in place, which needs no free space. A crash can tear that write, so an
 * invalid seal counts as none. Releases that ignore the file only extend the log, which keeps the
 * seal true. One thread at a time. The {@link IdentityJournal} uses the bytes that follow.
 */
public final class LogSeal {

  public static final String FILE = "seal";

  private static final long MAGIC = 0x51554f525345414cL; // QUORSEAL
  private static final int POSITION_OFFSET = 16;
  private static final int BYTES = 28;

  private final Storage storage;
  private final long incarnation;
  private @Nullable StorageFile file;

  /** The position that this process last sealed; -1 before the first. */
  private long position = -1;

  public LogSeal(Storage storage, long incarnation) {
    this.storage = storage;
    this.incarnation = incarnation;
  }

  /** The sealed position; 0 without a valid seal. */
  public static long read(StoredFiles files, long incarnation) throws IOException {
    if (!files.list().contains(FILE) || isStale(files)) {
      return 0;
    }
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    try (StorageFile in = files.openToRead(FILE)) {
      in.read(bytes, 0);
    }
    long sealed = bytes.getLong(POSITION_OFFSET);
    return bytes.flip().equals(encode(incarnation, sealed)) ? sealed : 0;
  }

  /** Must precede the repair of localized names, after which a stale seal would look valid. */
  static void deleteIfStale(Storage storage) throws IOException {
    if (storage.list().contains(FILE) && isStale(storage)) {
      storage.delete(FILE);
      storage.fsyncDirectory();
    }
  }

  /** With localized file names, release 0.1 may have begun the log's positions anew. */
  private static boolean isStale(StoredFiles files) throws IOException {
    return LocalizedNames.logs(files).stream().anyMatch(LocalizedNames.LogView::localized);
  }

  private static ByteBuffer encode(long incarnation, long sealed) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes.putLong(MAGIC).putLong(incarnation).putLong(sealed);
    return bytes.putInt(Checksum.of(bytes, 0, bytes.position())).flip();
  }

  public boolean covers(long end) {
    return position >= end;
  }

  /** Seals the log through a position that is fsynced, unless the disk is too full for that. */
  public void advance(long fsynced) throws IOException {
    if (covers(fsynced)) {
      return;
    }
    try {
      StorageFile out = file;
      if (out == null) {
        out = storage.list().contains(FILE) ? storage.open(FILE) : storage.create(FILE);
        file = out;
      }
      out.write(encode(incarnation, fsynced), 0);
      out.fsync();
      if (position < 0) {
        storage.fsyncDirectory();
      }
      position = fsynced;
    } catch (NoSpaceException full) {
      // The position stays uncovered, so the caller retries.
    }
  }

  public void close() throws IOException {
    if (file != null) {
      file.close();
    }
  }
}
