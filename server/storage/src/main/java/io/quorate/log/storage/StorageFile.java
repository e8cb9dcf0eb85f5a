package io.quorate.log.storage;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link Storage}. */
public interface StorageFile extends Closeable {

  /**
   * Reads from the offset until the buffer is full or the file ends.
   *
   * @return how many bytes were read
   */
  int read(ByteBuffer into, long offset) throws IOException;

  /**
   * Writes the complete buffer.
   *
   * @throws NoSpaceException if the file system is full; a part may have been written
   */
  void write(ByteBuffer bytes, long offset) throws IOException;

  /** Cuts off the bytes beyond this size. */
  void truncate(long sizeBytes) throws IOException;

  /** Makes all writes durable. After a failure it is unknown which of them reached the disk. */
  void fsync() throws IOException;

  /** The size of the file. */
  long sizeBytes() throws IOException;
}
