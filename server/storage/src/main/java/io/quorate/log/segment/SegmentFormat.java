package io.quorate.log.segment;

import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A file of the log, named {@code segment-} and its number. It is created at its full size, filled
 * with zeros. Once its predecessor is full and fsynced, the header is written and fsynced; the
 * groups follow it without gaps, see {@link GroupFormat}. Big-endian.
 *
 * <pre>
 *  0            8            12          20            28            36         40
 *  +------------+------------+-----------+-------------+-------------+----------+--------+------
 *  | "QUORSEGM" | format i32 | number    | position of | incarnation | CRC32C   | groups | zeros
 *  |            |            | i64       | its first   | i64         | of the   |        |
 *  |            |            |           | record i64  |             | header   |        |
 *  +------------+------------+-----------+-------------+-------------+----------+--------+------
 * </pre>
 */
public final class SegmentFormat {

  public static final int HEADER_BYTES = 40;

  private static final long MAGIC = 0x51554f525345474dL; // QUORSEGM
  private static final int FORMAT = 1;
  private static final int FIRST = 20;
  private static final int CRC = 36;

  private static final String PREFIX = "segment-";
  private static final String DIGITS = "[0-9]{10}";

  private SegmentFormat() {}

  public static String name(long number) {
    return PREFIX + String.format(Locale.ROOT, "%010d", number);
  }

  public static boolean isName(String file) {
    return file.matches(PREFIX + DIGITS);
  }

  public static long number(String file) {
    return Long.parseLong(file, PREFIX.length(), file.length(), /* radix= */ 10);
  }

  public static ByteBuffer header(long number, long first, long incarnation) {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    header.putLong(MAGIC).putInt(FORMAT).putLong(number).putLong(first).putLong(incarnation);
    return header.putInt(Checksum.of(header, 0, CRC)).flip();
  }

  /** The position of the segment's first record; null if the segment has no valid header. */
  public static @Nullable Long firstPosition(StorageFile file, long number, long incarnation)
      throws IOException {
    ByteBuffer header = ByteBuffer.allocate(HEADER_BYTES);
    file.read(header, 0);
    long first = header.getLong(FIRST);
    return header.flip().equals(header(number, first, incarnation)) ? first : null;
  }
}
