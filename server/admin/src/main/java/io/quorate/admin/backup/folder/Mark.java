package io.quorate.admin.backup.folder;

import io.quorate.log.record.GrowableBuffer;
import java.nio.ByteBuffer;

/**
 * A leader's confirmed version, with the times of the request for it. Writes have no time, so marks
 * are all that relates them to a clock: the wall clock of the backup's machine.
 *
 * @param sentMillis every later version was confirmed after this time
 * @param receivedMillis this version was confirmed before this time
 */
public record Mark(long version, long sentMillis, long receivedMillis) {

  static final int BYTES = 3 * Long.BYTES;

  static Mark read(ByteBuffer in) {
    return new Mark(in.getLong(), in.getLong(), in.getLong());
  }

  void write(GrowableBuffer out) {
    out.i64(version).i64(sentMillis).i64(receivedMillis);
  }
}
