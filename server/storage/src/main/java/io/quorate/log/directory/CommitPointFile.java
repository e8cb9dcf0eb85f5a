package io.quorate.log.directory;

import io.quorate.core.data.CommitPoint;
import io.quorate.core.data.Leadership;
import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The latest {@link CommitPoint} that the node knew: the file {@code committed} of a data
 * directory, big-endian.
 *
 * <pre>
 *  0            8           16                  24            32                   36
 *  +------------+-----------+-------------------+-------------+--------------------+
 *  | "QUORCMIT" | epoch i64 | leadership id i64 | version i64 | CRC32C of the rest |
 *  +------------+-----------+-------------------+-------------+--------------------+
 * </pre>
 *
 * The file is overwritten in place and never fsynced, so that it does not slow down the log. An
 * outdated commit point is still true, also after a release that ignores the file has used the
 * directory.
 */
public final class CommitPointFile {
  static final String FILE = "committed";
  private static final long MAGIC = 0x51554f52434d4954L; // QUORCMIT
  private static final int BYTES = 36;

  private CommitPointFile() {}

  /** {@link CommitPoint#NONE} if the file is missing or damaged. */
  public static CommitPoint read(StoredFiles files) throws IOException {
    if (!files.list().contains(FILE)) {
      return CommitPoint.NONE;
    }
    ByteBuffer bytes = files.read(FILE, BYTES);
    if (bytes.limit() < BYTES) {
      return CommitPoint.NONE;
    }
    var point =
        new CommitPoint(new Leadership(bytes.getLong(8), bytes.getLong(16)), bytes.getLong(24));
    return bytes.equals(encode(point)) ? point : CommitPoint.NONE;
  }

  /** Creates an empty file, unless there is one or the disk is full. */
  public static void createIfMissing(Storage storage) throws IOException {
    try {
      if (!storage.list().contains(FILE)) {
        storage.create(FILE).close();
      }
    } catch (NoSpaceException full) {
      // The node keeps its commit point in memory until its next start.
    }
  }

  /** Never creates the file: in a directory that was emptied, it would fail the next start. */
  public static void write(Storage storage, CommitPoint point) throws IOException {
    try (StorageFile file = storage.open(FILE)) {
      file.write(encode(point), 0);
    }
  }

  private static ByteBuffer encode(CommitPoint point) {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES).putLong(MAGIC);
    bytes
        .putLong(point.leadership().epoch())
        .putLong(point.leadership().id())
        .putLong(point.version());
    return bytes.putInt(Checksum.of(bytes, 0, bytes.position())).flip();
  }
}
