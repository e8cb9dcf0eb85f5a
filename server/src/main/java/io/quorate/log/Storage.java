package io.quorate.log;

import java.io.IOException;

/**
 * One directory of a file system, with the operations that the log needs. The bytes of a file
 * survive a crash of the machine once the file was forced; created, renamed and deleted names do
 * once the directory was.
 */
public interface Storage extends StoredFiles, AutoCloseable {

  /**
   * Locks the directory for this process until the storage is closed.
   *
   * @return false when it is already locked
   */
  boolean lock() throws IOException;

  /** Creates an empty file, or empties an existing one of that name. */
  StorageFile create(String file) throws IOException;

  /** Opens an existing file for reading and writing. */
  StorageFile open(String file) throws IOException;

  /** Renames a file atomically, replacing any file of the new name. */
  void rename(String from, String to) throws IOException;

  /**
   * Deletes a file, if it is there.
   *
   * @throws NoSpaceException when the file system has no room even for that
   */
  void delete(String file) throws IOException;

  /** Forces created, renamed and deleted names to the disk. */
  void fsyncDirectory() throws IOException;

  /** About how many more bytes the file system has room for. */
  long usableBytes() throws IOException;

  /** Unlocks the directory. */
  @Override
  void close() throws IOException;
}
