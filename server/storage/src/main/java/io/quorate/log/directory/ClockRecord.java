package io.quorate.log.directory;

import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The cluster time at a known uptime of this machine: the file {@code clock} of a data directory,
 * big-endian. If the machine has not rebooted, the next process resumes from this record, even if
 * the wall clock was changed. After a reboot, the record is only a lower bound.
 *
 * <pre>
 *  0            8            24               32               40
 *  +------------+------------+----------------+----------------+------------+
 *  | "QUORTIME" | boot of    | ms since that  | cluster's time | CRC32C of  |
 *  |            | machine,   | boot i64       | ms i64         | the rest   |
 *  |            | 128 bits   |                |                |            |
 *  +------------+------------+----------------+----------------+------------+
 * </pre>
 *
 * The file is never fsynced, because that would slow down the log, so a machine crash may lose it.
 *
 * @param bootIdHigh upper half of the machine's random boot ID; both halves are 0 if it is unknown
 * @param uptimeMillis the machine's uptime, including time suspended
 * @param clusterMillis the cluster's time at that moment
 */
public record ClockRecord(long bootIdHigh, long bootIdLow, long uptimeMillis, long clusterMillis) {

  public static final String FILE = "clock";

  private static final long MAGIC = 0x51554f5254494d45L; // QUORTIME
  private static final int CRC_OFFSET = 40;
  private static final int BYTES = 44;

  /** Whether both records were written during the same boot of a machine. */
  public boolean isFromSameBoot(ClockRecord other) {
    return (bootIdHigh != 0 || bootIdLow != 0)
        && bootIdHigh == other.bootIdHigh
        && bootIdLow == other.bootIdLow;
  }

  static @Nullable ClockRecord read(Storage storage) throws IOException {
    if (!storage.list().contains(FILE)) {
      return null;
    }
    ByteBuffer bytes = storage.read(FILE, BYTES + 1);
    return bytes.limit() == BYTES
            && bytes.getLong(0) == MAGIC
            && bytes.getInt(CRC_OFFSET) == Checksum.of(bytes, 0, CRC_OFFSET)
        ? new ClockRecord(bytes.getLong(8), bytes.getLong(16), bytes.getLong(24), bytes.getLong(32))
        : null;
  }

  void write(Storage storage) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(BYTES);
    bytes
        .putLong(MAGIC)
        .putLong(bootIdHigh)
        .putLong(bootIdLow)
        .putLong(uptimeMillis)
        .putLong(clusterMillis);
    bytes.putInt(Checksum.of(bytes, 0, CRC_OFFSET)).flip();
    String unfinished = FILE + Storage.UNFINISHED;
    try (StorageFile file = storage.create(unfinished)) {
      file.write(bytes, 0);
    }
    storage.rename(unfinished, FILE);
  }
}
