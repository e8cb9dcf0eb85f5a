package io.quorate.log;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * The next segment, created ahead of time: the log can switch to it at once, and writes are refused
 * before the file system is full, not after. One thread.
 */
final class PreallocatedSegment {

  private static final long RETRY_NANOS = 1_000_000_000;

  private final Storage storage;
  private @Nullable StorageFile file;
  private long number;
  private long sizeBytes;

  /** Zeros written and forced so far. Invariant: at most {@link #sizeBytes}. */
  private long filledBytes;

  private boolean ready;
  private boolean full;
  private long retryAtNanos;

  /** Whether writing into an existing segment takes new room on the disk. */
  private boolean copiesOnWrite;

  PreallocatedSegment(Storage storage) {
    this.storage = storage;
  }

  boolean isReady() {
    return ready;
  }

  /** Size of the spare segment; 0 while it is not ready. */
  long readyBytes() {
    return ready ? sizeBytes : 0;
  }

  /** Whether there was no room for it, and it is too early to try again. */
  boolean waits(long nowNanos) {
    return full && nowNanos - retryAtNanos < 0;
  }

  /** How long until the next try after there was no room; 0 when there is no need to wait. */
  long waitNanos(long nowNanos) {
    return waits(nowNanos) ? retryAtNanos - nowNanos : 0;
  }

  /**
   * Writes more of its zeros, unless it has to wait for room.
   *
   * @param next its number
   * @param wantedBytes its size
   * @param atMostBytes how many bytes of it to write now
   * @throws IOException when the disk failed; a lack of room is not a failure
   */
  void prepare(long next, long wantedBytes, long atMostBytes, long nowNanos) throws IOException {
    if (ready || waits(nowNanos)) {
      return;
    }
    try {
      StorageFile making = file == null ? begin(next, wantedBytes) : file;
      long to = Math.min(sizeBytes, filledBytes + atMostBytes);
      Zeros.write(making, filledBytes, to);
      making.fsync();
      filledBytes = to;
      if (filledBytes == sizeBytes) {
        storage.fsyncDirectory();
        ready = true;
      }
      full = false;
    } catch (NoSpaceException noRoom) {
      discard();
      full = true;
      retryAtNanos = nowNanos + RETRY_NANOS;
    }
  }

  /** Completes it, with at least that size. Returns whether it is ready. */
  boolean finish(long next, long wantedBytes, long nowNanos) throws IOException {
    if (file != null && sizeBytes < wantedBytes) {
      discard();
    }
    prepare(next, wantedBytes, wantedBytes, nowNanos);
    return ready;
  }

  /** The file of the spare segment, which has to be ready. */
  StorageFile file() {
    StorageFile made = file;
    if (made == null || !ready) {
      throw new IllegalStateException("no spare segment is ready");
    }
    return made;
  }

  /** Notes that the log now uses it, so that it is no longer spare. */
  void markTaken() {
    file = null;
    ready = false;
  }

  /**
   * Frees the room of the spare segment, because a write into the current one found none.
   *
   * @return whether there was any to free
   */
  boolean giveBack(long nowNanos) throws IOException {
    copiesOnWrite = true;
    full = true;
    retryAtNanos = nowNanos + RETRY_NANOS;
    boolean had = file != null;
    discard();
    return had;
  }

  /** Whether there is room to write that many bytes into segments. */
  boolean canBeWritten(long bytes) throws IOException {
    return !copiesOnWrite || storage.usableBytes() >= bytes;
  }

  /** Closes its file, which stays where it is. */
  void close() throws IOException {
    if (file != null) {
      file.close();
      file = null;
      ready = false;
    }
  }

  private StorageFile begin(long next, long wantedBytes) throws IOException {
    if (storage.usableBytes() < (copiesOnWrite ? 2 : 1) * wantedBytes) {
      throw new NoSpaceException("no room for a segment in " + storage.name());
    }
    StorageFile made = storage.create(SegmentFormat.name(next));
    file = made;
    number = next;
    sizeBytes = wantedBytes;
    filledBytes = 0;
    return made;
  }

  private void discard() throws IOException {
    if (file != null) {
      file.close();
      file = null;
      try {
        storage.delete(SegmentFormat.name(number));
      } catch (NoSpaceException noRoom) {
        // The next file of that name replaces it.
      }
    }
    ready = false;
  }
}
