package io.quorate.log.recovery;

import io.quorate.log.segment.ActiveSegment;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.Zeros;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Repairs the tail of a recovered log, so that records can be appended. */
public final class TailRepair {

  private static final int CHUNK_BYTES = 1 << 20;

  private final Storage storage;
  private final Recovery.Result found;

  /** Files without data that are not deleted yet. */
  private List<String> empty;

  public TailRepair(Storage storage, Recovery.Result found) {
    this.storage = storage;
    this.found = found;
    this.empty = found.empty();
  }

  /** Position of the log's end. */
  public long position() {
    return found.position();
  }

  /** Whether there is a log already, which is readable even if it is not repaired. */
  public boolean hasLog() {
    return found.last() != null;
  }

  /**
   * Truncates the torn end and fsyncs everything that was read, because a killed process may have
   * left it in the page cache only. Bytes that may never have been fsynced are rewritten first:
   * after a failed fsync, pages may differ from the disk and still be marked clean. Obsolete files
   * are deleted only once the directory entries of their replacements are durable.
   *
   * @return the segment to continue in; null when there is none
   * @throws NoSpaceException if the disk is full; retry once space is free
   */
  public @Nullable ActiveSegment repair() throws IOException {
    ActiveSegment current;
    try {
      current = repairLastSegment();
    } catch (NoSpaceException full) {
      // On a copy-on-write file system, deleting the files without data usually frees enough.
      deleteEmpty();
      current = repairLastSegment();
    }
    delete(found.obsolete());
    deleteEmpty();
    return current;
  }

  /** Fsyncs everything that was read, and zeroes the bytes after it. */
  private @Nullable ActiveSegment repairLastSegment() throws IOException {
    storage.fsyncDirectory();
    Recovery.LastSegment last = found.last();
    if (last == null) {
      return null;
    }
    StorageFile file = storage.open(SegmentFormat.name(last.number()));
    boolean repaired = false;
    try {
      rewrite(file, last.unsyncedFrom(), last.offset());
      Zeros.write(file, last.offset(), last.tornEnd());
      file.fsync();
      repaired = true;
      return new ActiveSegment(last.number(), file, file.sizeBytes(), last.offset());
    } finally {
      if (!repaired) {
        file.close();
      }
    }
  }

  private void deleteEmpty() throws IOException {
    delete(empty);
    empty = List.of();
  }

  private void delete(List<String> files) throws IOException {
    for (String file : files) {
      try {
        storage.delete(file);
      } catch (NoSpaceException full) {
        // The next start ignores the file too, and deletes it.
      }
    }
  }

  /** Reads a byte range and writes it back, which marks its pages dirty. */
  public static void rewrite(StorageFile file, long from, long to) throws IOException {
    ByteBuffer chunk = ByteBuffer.allocate((int) Math.min(CHUNK_BYTES, to - from));
    long offset = from;
    while (offset < to) {
      chunk.clear().limit((int) Math.min(chunk.capacity(), to - offset));
      int bytes = file.read(chunk, offset);
      file.write(chunk.flip(), offset);
      offset += bytes;
    }
  }
}
