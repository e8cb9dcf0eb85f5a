package io.quorate.log.storage;

import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * One directory of a file system, with the operations that the log needs. A file's content survives
 * a machine crash once the file is fsynced; creations, renames and deletions do once the directory
 * is.
 */
public interface Storage extends StoredFiles, AutoCloseable {

  /** Suffix of incomplete files, which the next start deletes. */
  String UNFINISHED = ".unfinished";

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

  /**
   * Opens a file a second time, for writes that bypass the page cache. Their offset, length and
   * address must be multiples of {@link #blockBytes}. An fsync through either handle covers them.
   *
   * @return null if that is not possible
   */
  default @Nullable StorageFile openDirect(String file) {
    return null;
  }

  /** The unit of direct writes, which is a power of two. */
  default int blockBytes() {
    return DirectIo.BLOCK_BYTES;
  }

  /** Renames a file atomically, replacing any file of the new name. */
  void rename(String from, String to) throws IOException;

  /** Creates an empty subdirectory, which is listed and renamed like a file. */
  void createSubdirectory(String name) throws IOException;

  /** Moves files into a subdirectory, each atomically, and fsyncs both directories. */
  void moveInto(String subdirectory, List<String> files) throws IOException;

  /**
   * Deletes the matching files of a subdirectory, and then the subdirectory unless it has others.
   */
  void deleteSubdirectory(String name, Predicate<String> files) throws IOException;

  /**
   * Deletes a file if it exists.
   *
   * @throws NoSpaceException if the file system is too full even for that
   */
  void delete(String file) throws IOException;

  /**
   * As {@link #delete}, but frees the file's space in small steps where that is possible. Freeing a
   * large file at once can stall the fsyncs of all other files.
   *
   * @param urgent whether to free the rest at once; polled before each step
   */
  default void deleteGradually(String file, BooleanSupplier urgent) throws IOException {
    delete(file);
  }

  /** Makes creations, renames and deletions durable. */
  void fsyncDirectory() throws IOException;

  /**
   * The approximate free space of the file system; {@link Long#MAX_VALUE} if it reports none. Then
   * only a refused write shows that it is full.
   */
  long usableBytes() throws IOException;

  /**
   * The name of a file that was in use, and that something else has deleted or replaced; null if
   * there is none. Any thread.
   *
   * @param dispensable the names of files that do not count
   */
  default @Nullable String missingFile(Set<String> dispensable) {
    return null;
  }

  /** Unlocks the directory. */
  @Override
  void close() throws IOException;
}
