package io.quorate.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Repairs the end of a log after it was read, so that it can be written to. */
final class TailRepair {

  private static final int PIECE_BYTES = 1 << 20;

  private final Storage storage;
  private final Recovery.Found found;

  /** Files without data that are not deleted yet. */
  private List<String> empty;

  TailRepair(Storage storage, Recovery.Found found) {
    this.storage = storage;
    this.found = found;
    this.empty = found.empty();
  }

  /** Position of the log's end. */
  long position() {
    return found.position();
  }

  /** Whether there is a log already, which is readable even if it is not repaired. */
  boolean hasLog() {
    return found.last() != null;
  }

  /**
   * Cuts off the torn end, and forces all that was read to the disk: after a killed process it may
   * be in the page cache only. Bytes that may never have been forced are written again first,
   * because after a failed force the page cache may differ from the disk and still count as
   * written. Files that are no longer needed are deleted only once the names of their replacements
   * are on the disk.
   *
   * @return the segment to continue in; null when there is none
   * @throws NoSpaceException when there is no room; try again once there is
   */
  @Nullable Current mend() throws IOException {
    Current current;
    try {
      current = end();
    } catch (NoSpaceException full) {
      // If every write takes new room, deleting the files without data usually frees enough.
      deleteEmpty();
      current = end();
    }
    delete(found.leftOver());
    deleteEmpty();
    return current;
  }

  /** Forces all that was read to the disk, and clears everything after it. */
  private @Nullable Current end() throws IOException {
    storage.fsyncDirectory();
    Recovery.Last last = found.last();
    if (last == null) {
      return null;
    }
    StorageFile file = storage.open(SegmentFormat.name(last.number()));
    boolean mended = false;
    try {
      rewrite(file, last.unforcedFrom(), last.place());
      Zeros.write(file, last.place(), last.tornEnd());
      file.fsync();
      mended = true;
      return new Current(last.number(), file, file.sizeBytes(), last.place());
    } finally {
      if (!mended) {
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
        // The next start does not need it either, and deletes it.
      }
    }
  }

  /** Reads the bytes there, and writes them again. */
  static void rewrite(StorageFile file, long from, long to) throws IOException {
    ByteBuffer piece = ByteBuffer.allocate((int) Math.min(PIECE_BYTES, to - from));
    long place = from;
    while (place < to) {
      piece.clear().limit((int) Math.min(piece.capacity(), to - place));
      int bytes = file.read(piece, place);
      file.write(piece.flip(), place);
      place += bytes;
    }
  }
}
