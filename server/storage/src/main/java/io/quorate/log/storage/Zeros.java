package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Fills parts of files with zeros. */
public final class Zeros {

  /**
   * Linux caches a file in units as large as the writes that created them, and each later fsync of
   * a few bytes costs more CPU time in a large unit.
   */
  private static final int CHUNK_BYTES = 16 << 10;

  private static final ByteBuffer CHUNK = ByteBuffer.allocateDirect(CHUNK_BYTES).asReadOnlyBuffer();

  private Zeros() {}

  /** Fills the byte range from {@code from} up to {@code to} with zeros. */
  public static void write(StorageFile file, long from, long to) throws IOException {
    long offset = from;
    while (offset < to) {
      int bytes = (int) Math.min(CHUNK_BYTES, to - offset);
      file.write(CHUNK.duplicate().limit(bytes), offset);
      offset += bytes;
    }
  }
}
