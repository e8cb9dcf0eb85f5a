package io.quorate.log;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/** An open file of a {@link Storage}. A place is the offset of a byte, counted from 0. */
public interface StorageFile extends Closeable {

  /**
   * Fills the buffer from the place on, or as far as the file goes.
   *
   * @return how many bytes were read
   */
  int read(ByteBuffer into, long place) throws IOException;

  /**
   * Writes the complete buffer.
   *
   * @throws NoSpaceException when the file system has no room; a part may have been written
   */
  void write(ByteBuffer bytes, long place) throws IOException;

  /** Forces all writes to the disk. After a failure it is unknown which of them are there. */
  void fsync() throws IOException;

  /** The size of the file. */
  long sizeBytes() throws IOException;
}
