package io.quorate.admin.backup.folder;

import io.quorate.core.data.Revision;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.storage.Checksum;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The beginning of a file of writes. Big-endian.
 *
 * <pre>
 *  0            8            12          16
 *  +------------+------------+-----------+--------+------------------+
 *  | "QUORWRIT" | format i32 | bytes of  | fields | CRC32C of all    |
 *  |            |            | fields i32|        | bytes before it  |
 *  +------------+------------+-----------+--------+------------------+
 * </pre>
 *
 * The fields are the components of this record, in their order. A number is an i64, and a text is
 * its length as an i32 and its UTF-8. The lineage is {@code unclean} and a count as i32, and then
 * each leadership's epoch, ID and last version. Without a base, the fields end before it.
 *
 * @param number the number in the file's name
 * @param keptFrom files with lower numbers have expired, and may be missing
 * @param after the file has the writes after this revision
 * @param mark the latest mark when the file was created
 * @param base the base with this file's number; null if there is none
 */
public record FileHeader(
    long number,
    long keptFrom,
    Previous previous,
    Origin origin,
    Revision after,
    Mark mark,
    @Nullable Base base) {

  static final long MAGIC = 0x51554f5257524954L; // QUORWRIT
  static final int FORMAT = 1;
  static final int PREFIX_BYTES = 16;

  /** Far more than any header needs. */
  static final int MAX_FIELD_BYTES = 64 << 10;

  /**
   * How the previous file ended. It never changes once this header exists.
   *
   * @param markMillis when its last mark was received
   * @param gap why this file begins a new run; empty if it continues the previous file
   */
  public record Previous(long bytes, long markMillis, String gap) {}

  /**
   * Where the writes come from.
   *
   * @param run a random ID that all files of one unbroken sequence of writes share
   */
  public record Origin(long run, String clusterId, Lineage lineage) {}

  /**
   * A snapshot of the cluster, all of whose writes are confirmed.
   *
   * @param firstFile the writes after the snapshot begin in this file, or in a later one
   * @param checksum the last eight bytes of the snapshot, which end with its CRC32C
   */
  public record Base(Revision revision, long firstFile, long bytes, long checksum) {}

  ByteBuffer encode() {
    GrowableBuffer out = new GrowableBuffer(1 << 10);
    out.i64(MAGIC).i32(FORMAT).i32(0).i64(number).i64(keptFrom);
    writeText(out.i64(previous.bytes()).i64(previous.markMillis()), previous.gap());
    writeText(out.i64(origin.run()), origin.clusterId());
    origin.lineage().write(out);
    mark.write(out.i64(after.epoch()).i64(after.version()));
    if (base != null) {
      out.i64(base.revision().epoch()).i64(base.revision().version());
      out.i64(base.firstFile()).i64(base.bytes()).i64(base.checksum());
    }
    out.setI32(PREFIX_BYTES - Integer.BYTES, out.size() - PREFIX_BYTES);
    return out.i32(Checksum.of(out.written(), 0, out.size())).written();
  }

  /** Decodes the fields, whose checksum has matched. */
  static FileHeader decode(ByteBuffer in) {
    return new FileHeader(
        in.getLong(),
        in.getLong(),
        new Previous(in.getLong(), in.getLong(), readText(in)),
        new Origin(in.getLong(), readText(in), Lineage.read(in)),
        readRevision(in),
        Mark.read(in),
        in.hasRemaining()
            ? new Base(readRevision(in), in.getLong(), in.getLong(), in.getLong())
            : null);
  }

  static Revision readRevision(ByteBuffer in) {
    return new Revision(in.getLong(), in.getLong());
  }

  private static void writeText(GrowableBuffer out, String text) {
    ByteBuffer bytes = StandardCharsets.UTF_8.encode(text);
    out.i32(bytes.remaining()).bytes(bytes);
  }

  private static String readText(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }
}
