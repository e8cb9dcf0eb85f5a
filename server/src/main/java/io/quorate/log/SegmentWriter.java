package io.quorate.log;

import io.quorate.metrics.DurationCounts;
import io.quorate.metrics.Durations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to segments, and forces them on request. One thread; others may read volatile
 * fields. Every exception from here is final: the log cannot go on.
 *
 * <p>On a copy-on-write file system, writing into a segment takes new room, although the segment
 * has its full size. If there is none, the spare segment is deleted to free some, and the write is
 * tried again until it succeeds.
 */
final class SegmentWriter {

  /**
   * How much is certain to fit.
   *
   * @param written position through which records were written at that time
   * @param bytes room for groups after it
   */
  record Room(long written, long bytes) {}

  private final int segmentBytes;
  private final LongSupplier nanoTime;
  private final Segments segments;
  private final PreallocatedSegment spare;
  private final GroupFormat groups;
  private final long incarnation;
  private final Durations forces = new Durations();
  private final ByteBuffer output;

  private volatile @Nullable Current current;

  /** When the oldest bytes were written that are not forced yet. */
  private long unforcedSinceNanos;

  /** Position through which records are written. */
  private volatile long written;

  /** Invariant: forced <= written. */
  private volatile long forced;

  private volatile Room room = new Room(0, 0);

  /** Place in the current segment after the last forced byte. */
  private long forcedPlace;

  /** Whether a force has begun and not succeeded: the page cache may differ from the disk. */
  private boolean isDoubtful;

  private final DiskFullBackoff shortage;

  SegmentWriter(DataDirectory directory, int segmentBytes, LongSupplier nanoTime) {
    this.segmentBytes = segmentBytes;
    this.nanoTime = nanoTime;
    this.incarnation = directory.incarnation();
    this.shortage = new DiskFullBackoff(nanoTime);
    this.segments = new Segments(directory.storage());
    this.spare = new PreallocatedSegment(directory.storage());
    this.groups = new GroupFormat(incarnation);
    int largestGroup = Math.min(GroupFormat.FULL_BYTES, segmentBytes);
    this.output = ByteBuffer.allocateDirect(GroupFormat.HEADER_BYTES + largestGroup);
  }

  /**
   * Continues a log that is completely forced.
   *
   * @param last null when the log has no segment yet; then the first is created
   */
  void resume(@Nullable Current last, long position) throws IOException {
    written = position;
    forced = position;
    current = last;
    forcedPlace = last == null ? 0 : last.place();
    if (last == null && !roll(0, 0)) {
      throw new NoSpaceException("no room for a segment of " + segmentBytes + " bytes");
    }
    if (segment().roomBytes() < segmentBytes / 2) {
      spare.finish(segment().number() + 1, segmentBytes, nanoTime.getAsLong());
    }
    publishRoom();
  }

  /** Writes all of the records, or as many as there is room for. */
  void write(ByteBuffer records) throws IOException {
    if (shortage.waitNanos() == 0 && tryWithRoom(() -> writeGroups(records))) {
      shortage.ends();
    }
  }

  /** Forces all written records to the disk, if there is room. */
  void force() throws IOException {
    tryWithRoom(this::forceWritten);
  }

  private interface Writing {
    void run() throws IOException;
  }

  private boolean tryWithRoom(Writing writing) throws IOException {
    for (boolean again = false; ; again = true) {
      try {
        writing.run();
        return true;
      } catch (NoSpaceException full) {
        shortage.begins();
        if (again || !spare.giveBack(nanoTime.getAsLong())) {
          return false;
        }
      }
    }
  }

  private void writeGroups(ByteBuffer records) throws IOException {
    while (records.hasRemaining()) {
      Current segment = segment();
      int bytes = fitting(records, segment.roomBytes() - GroupFormat.HEADER_BYTES);
      if (bytes > 0) {
        writeGroup(segment, records, bytes);
      } else if (!roll(segment.number(), RecordFormat.sizeBytes(records, records.position()))) {
        return;
      }
    }
  }

  /** Size of the records that fit in the next group; 0 when not even the first does. */
  private static int fitting(ByteBuffer records, long most) {
    int bytes = 0;
    while (records.position() + bytes < records.limit()) {
      int next = bytes + RecordFormat.sizeBytes(records, records.position() + bytes);
      if (next > most || (bytes > 0 && next > GroupFormat.FULL_BYTES)) {
        break;
      }
      bytes = next;
    }
    return bytes;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void writeGroup(Current segment, ByteBuffer records, int bytes) throws IOException {
    int size = GroupFormat.HEADER_BYTES + bytes;
    ByteBuffer group = size <= output.capacity() ? output.clear() : ByteBuffer.allocate(size);
    group.position(GroupFormat.HEADER_BYTES).limit(size);
    group.put(records.slice(records.position(), bytes)).flip();
    groups.seal(group, segment.number(), segment.place(), written, forced);
    if (written == forced) {
      unforcedSinceNanos = nanoTime.getAsLong();
    }
    segment.file().write(group, segment.place());
    records.position(records.position() + bytes);
    current = segment.after(size);
    written += bytes;
  }

  /** Switches to the next segment; false when there is no room for one. */
  private boolean roll(long number, int recordBytes) throws IOException {
    forceWritten();
    long least = (long) SegmentFormat.HEADER_BYTES + GroupFormat.HEADER_BYTES + recordBytes;
    long next = number + 1;
    if (spare.readyBytes() < least
        && !spare.finish(next, Math.max(segmentBytes, least), nanoTime.getAsLong())) {
      return false;
    }
    long sizeBytes = spare.readyBytes();
    StorageFile file = spare.file();
    file.write(SegmentFormat.header(next, written, incarnation), 0);
    file.fsync();
    spare.markTaken();
    Current full = current;
    if (full != null) {
      segments.add(new Segments.Full(full.number(), written, full.sizeBytes()));
      full.file().close();
    }
    current = new Current(next, file, sizeBytes, SegmentFormat.HEADER_BYTES);
    forcedPlace = SegmentFormat.HEADER_BYTES;
    return true;
  }

  private void forceWritten() throws IOException {
    if (written == forced) {
      return;
    }
    if (isDoubtful) {
      writeAgain(segment());
    }
    isDoubtful = true;
    long began = nanoTime.getAsLong();
    segment().file().fsync();
    forces.add(nanoTime.getAsLong() - began);
    isDoubtful = false;
    forcedPlace = segment().place();
    forced = written;
  }

  /**
   * Writes the unforced groups again: after a failed force, the system may take their pages for
   * written and skip them at the next one.
   */
  private void writeAgain(Current segment) throws IOException {
    var reader = new SegmentReader(segment.number(), segment.file(), groups, forced, forcedPlace);
    if (reader.skip() < segment.place()) {
      throw new IOException("a force failed, and what was to be forced is gone");
    }
    TailRepair.rewrite(segment.file(), forcedPlace, segment.place());
  }

  /** Prepares more of the next segment. */
  void prepareSpare(long atMostBytes, long nowNanos) throws IOException {
    if (!shortage.isNow()) {
      spare.prepare(segment().number() + 1, segmentBytes, atMostBytes, nowNanos);
    }
  }

  /** Whether the next segment is ready. */
  boolean hasSpare() {
    return spare.isReady();
  }

  /** After how many nanoseconds to continue preparing the next segment. */
  long spareWaitNanos(long nowNanos) {
    return spare.waitNanos(nowNanos);
  }

  /** After how many nanoseconds to retry a write that found no room; 0 when there is none. */
  long shortageNanos() {
    return shortage.waitNanos();
  }

  /** Allows the next write at once, even if the last one found no room. */
  void tryAgain() {
    shortage.ends();
  }

  /** Whether a force has failed, so that written records may not be on the disk. */
  boolean isDoubtful() {
    return isDoubtful;
  }

  /** Updates {@link #room}. */
  void publishRoom() throws IOException {
    long inSpare = spare.readyBytes() - SegmentFormat.HEADER_BYTES - GroupFormat.HEADER_BYTES;
    long inCurrent = segment().roomBytes() - GroupFormat.HEADER_BYTES;
    boolean hasRoom = !shortage.isNow() && spare.canBeWritten(segmentBytes);
    room = new Room(written, hasRoom ? Math.max(0, Math.max(inCurrent, inSpare)) : 0);
  }

  void close() throws IOException {
    spare.close();
    Current segment = current;
    if (segment != null) {
      segment.file().close();
    }
  }

  Room room() {
    return room;
  }

  long written() {
    return written;
  }

  long forced() {
    return forced;
  }

  long unforcedSinceNanos() {
    return unforcedSinceNanos;
  }

  Segments segments() {
    return segments;
  }

  /** Total size of the segments in use. */
  long logBytes() {
    Current segment = current;
    return segments.bytes() + (segment == null ? 0 : segment.sizeBytes());
  }

  DurationCounts forces() {
    return forces.counts();
  }

  private Current segment() {
    Current segment = current;
    if (segment == null) {
      throw new IllegalStateException("the log was not replayed yet");
    }
    return segment;
  }
}
