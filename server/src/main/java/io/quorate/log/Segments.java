package io.quorate.log;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * The full segments of a log, oldest first. The log's thread adds them, a snapshot's thread removes
 * them.
 */
final class Segments {

  /**
   * A segment that is no longer written to.
   *
   * @param end position after its last record
   */
  record Full(long number, long end, long sizeBytes) {}

  private final Storage storage;
  private final Deque<Full> full = new ArrayDeque<>();

  /** Total size of {@link #full}. */
  private long bytes;

  Segments(Storage storage) {
    this.storage = storage;
  }

  synchronized void add(Full segment) {
    full.addLast(segment);
    bytes += segment.sizeBytes();
  }

  synchronized long bytes() {
    return bytes;
  }

  /** Deletes the segments whose records are all before the position. */
  void dropBefore(long position) throws IOException {
    for (Full segment : removeBefore(position)) {
      storage.delete(SegmentFormat.name(segment.number()));
    }
  }

  private synchronized List<Full> removeBefore(long position) {
    List<Full> removed = new ArrayList<>();
    while (!full.isEmpty() && full.getFirst().end() <= position) {
      Full segment = full.removeFirst();
      bytes -= segment.sizeBytes();
      removed.add(segment);
    }
    return removed;
  }
}
