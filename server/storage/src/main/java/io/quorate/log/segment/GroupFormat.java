package io.quorate.log.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * A group of records that is written atomically: after a crash it is either complete or absent.
 * Big-endian.
 *
 * <pre>
 *  0         4          8            12             20            28
 *  +---------+----------+------------+--------------+-------------+---------+
 *  | "GRUP"  | CRC32C   | bytes of   | position of  | synced i64  | records |
 *  |         |          | records    | the first    |             |         |
 *  |         |          | i32        | record i64   |             |         |
 *  +---------+----------+------------+--------------+-------------+---------+
 * </pre>
 *
 * The checksum covers the group's location (incarnation, segment number and offset in the segment,
 * each i64) and everything after the checksum, so a misplaced group is never accepted. {@code
 * synced} is the position through which the log was fsynced before this group was written. Damage
 * before that position affects data that was on the disk; data after it may never have reached the
 * disk.
 */
public final class GroupFormat {

  public static final int HEADER_BYTES = 28;

  /** A group ends at about this size; a single record may be larger. */
  public static final int TARGET_BYTES = 1 << 20;

  static final int MAGIC = 0x47525550;

  private static final int CRC = 4;
  private static final int LENGTH = 8;
  private static final int POSITION = 12;
  private static final int FSYNCED = 20;

  private final ByteBuffer seed = ByteBuffer.allocate(3 * Long.BYTES);

  public GroupFormat(long incarnation) {
    seed.putLong(0, incarnation);
  }

  /** Fills in the header in front of the records, which are already in the buffer. */
  public void seal(ByteBuffer group, long segment, long offset, long position, long fsynced) {
    group.putInt(0, MAGIC).putInt(LENGTH, group.limit() - HEADER_BYTES);
    group.putLong(POSITION, position).putLong(FSYNCED, fsynced);
    group.putInt(CRC, checksum(group, 0, group.limit(), segment, offset));
  }

  /**
   * Size of the group whose header starts at this index; below the header size if there is none.
   */
  static long sizeBytes(ByteBuffer header, int index) {
    return header.getInt(index) == MAGIC ? (long) HEADER_BYTES + header.getInt(index + LENGTH) : 0;
  }

  static long position(ByteBuffer group, int index) {
    return group.getLong(index + POSITION);
  }

  static long fsynced(ByteBuffer group, int index) {
    return group.getLong(index + FSYNCED);
  }

  /**
   * Whether the checksum matches, which shows that the group was written at that segment offset.
   */
  boolean isValid(ByteBuffer group, int index, int size, long segment, long offset) {
    return group.getInt(index + CRC) == checksum(group, index, size, segment, offset);
  }

  private int checksum(ByteBuffer group, int index, int size, long segment, long offset) {
    seed.putLong(Long.BYTES, segment).putLong(2 * Long.BYTES, offset);
    CRC32C crc = new CRC32C();
    crc.update(seed.clear());
    crc.update(group.duplicate().clear().position(index + LENGTH).limit(index + size));
    return (int) crc.getValue();
  }
}
