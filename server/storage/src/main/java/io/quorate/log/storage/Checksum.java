package io.quorate.log.storage;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** CRC32C (Castagnoli) of bytes in a buffer. */
public final class Checksum {

  private Checksum() {}

  /**
   * The checksum of the bytes from {@code from} up to {@code to}. Does not move the buffer's
   * position.
   */
  public static int of(ByteBuffer bytes, int from, int to) {
    CRC32C crc = new CRC32C();
    crc.update(bytes.duplicate().clear().position(from).limit(to));
    return (int) crc.getValue();
  }
}
