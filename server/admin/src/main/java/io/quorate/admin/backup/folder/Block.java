package io.quorate.admin.backup.folder;

import io.quorate.core.data.Revision;
import io.quorate.log.record.GrowableBuffer;
import io.quorate.log.storage.Checksum;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What one fsync has added to a file of writes. Blocks follow the {@link FileHeader}. Big-endian.
 *
 * <pre>
 *  0           4           20           44           48           52
 *  +-----------+-----------+------------+------------+------------+------------------------+
 *  | bytes of  | position: | mark: 3 x  | CRC32C of  | CRC32C of  | whole writes: their    |
 *  | writes    | epoch,    | i64        | the writes | the place, | mutations, as          |
 *  | i32       | version   |            |            | and 0 - 48 | MutationCodec          |
 *  +-----------+-----------+------------+------------+------------+------------------------+
 * </pre>
 *
 * The place is the run's ID, the file's number and the block's offset, each an i64. So neither a
 * misplaced block nor a stored value can pass for a block. A block is written only after the one
 * before it was fsynced, so a crash can tear only the last.
 *
 * @param offset where the block begins in its file
 * @param position the run has every write through this revision
 * @param mark the latest mark at or before the position
 */
record Block(long offset, int writeBytes, Revision position, Mark mark, int checksum) {

  static final int HEADER_BYTES = 28 + Mark.BYTES;

  private static final int CHECKED_BYTES = HEADER_BYTES - Integer.BYTES;
  private static final int PLACE_BYTES = 3 * Long.BYTES;

  /** The offset of the next block. */
  long end() {
    return offset + HEADER_BYTES + writeBytes;
  }

  ByteBuffer encode(FileHeader file) {
    GrowableBuffer out = new GrowableBuffer(HEADER_BYTES);
    mark.write(out.i32(writeBytes).i64(position.epoch()).i64(position.version()));
    out.i32(checksum);
    return out.i32(headerChecksum(file, offset, out.written())).written();
  }

  /** Null unless the buffer begins with the header of a block at this offset. */
  static @Nullable Block decode(FileHeader file, long offset, ByteBuffer in) {
    if (in.getInt(0) < 0 || in.getInt(CHECKED_BYTES) != headerChecksum(file, offset, in)) {
      return null;
    }
    return new Block(offset, in.getInt(), FileHeader.readRevision(in), Mark.read(in), in.getInt());
  }

  private static int headerChecksum(FileHeader file, long offset, ByteBuffer header) {
    ByteBuffer all = ByteBuffer.allocate(PLACE_BYTES + CHECKED_BYTES);
    all.putLong(file.origin().run()).putLong(file.number()).putLong(offset);
    return Checksum.of(all.put(header.slice(0, CHECKED_BYTES)), 0, all.capacity());
  }
}
