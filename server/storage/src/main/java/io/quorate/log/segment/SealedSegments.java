package io.quorate.log.segment;

import io.quorate.core.data.Invariants;
import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * The full segments of a log, oldest first. The log's thread adds them, a snapshot's thread removes
 * them.
 */
public final class SealedSegments {

  /**
   * A segment that is no longer written to.
   *
   * @param end position after its last record
   */
  public record Sealed(long number, long end, long sizeBytes) {}

  private final Storage storage;
  private final Deque<Sealed> full = new ArrayDeque<>();

  /** Total size of {@link #full}. */
  private long bytes;

  public SealedSegments(Storage storage) {
    this.storage = storage;
  }

  public synchronized void add(Sealed segment) {
    full.addLast(segment);
    bytes += segment.sizeBytes();
  }

  public synchronized long bytes() {
    return bytes;
  }

  /**
   * Deletes the segments whose records are all before the position, as {@link
   * Storage#deleteGradually} does.
   */
  public void dropBefore(long position, BooleanSupplier urgent) throws IOException {
    for (Sealed segment : removeBefore(position)) {
      storage.deleteGradually(SegmentFormat.name(segment.number()), urgent);
    }
  }

  private synchronized List<Sealed> removeBefore(long position) {
    List<Sealed> removed = new ArrayList<>();
    while (!full.isEmpty() && full.getFirst().end() <= position) {
      Sealed segment = full.removeFirst();
      bytes -= segment.sizeBytes();
      removed.add(segment);
    }
    Invariants.check(
        !full.isEmpty() || bytes == 0, "only remaining segments count towards the size");
    return removed;
  }
}
