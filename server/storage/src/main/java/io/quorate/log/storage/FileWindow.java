package io.quorate.log.storage;

import java.io.IOException;
import java.nio.ByteBuffer;

/** A window on the bytes of a file, with read-ahead. One thread. */
public final class FileWindow {

  private static final int READ_AHEAD_BYTES = 1 << 20;

  private final StorageFile file;
  private final long fileBytes;
  private ByteBuffer bytes;
  private long start;

  public FileWindow(StorageFile file) throws IOException {
    this.file = file;
    this.fileBytes = file.sizeBytes();
    this.bytes =
        ByteBuffer.allocate((int) Math.max(1, Math.min(READ_AHEAD_BYTES, fileBytes))).flip();
  }

  public long fileBytes() {
    return fileBytes;
  }

  /** Loads these bytes of the file if necessary; false when the file is too short. */
  public boolean covers(long offset, long length) throws IOException {
    if (offset + length > fileBytes) {
      return false;
    }
    if (offset < start || offset + length > start + bytes.limit()) {
      int capacity = (int) Math.max(length, Math.min(READ_AHEAD_BYTES, fileBytes - offset));
      bytes = capacity > bytes.capacity() ? ByteBuffer.allocate(capacity) : bytes.clear();
      start = offset;
      file.read(bytes, offset);
      bytes.flip();
    }
    return bytes.limit() - at(offset) >= length;
  }

  /** The loaded bytes, see {@link #at}. */
  public ByteBuffer bytes() {
    return bytes;
  }

  /** Converts a file offset to an index in {@link #bytes}. */
  public int at(long offset) {
    return (int) (offset - start);
  }
}
