package io.quorate.log;

import io.quorate.core.data.Invariants;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.record.RecordFormat;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.recovery.TailRepair;
import io.quorate.log.segment.ActiveSegment;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.GroupWriter;
import io.quorate.log.segment.PreallocatedSegment;
import io.quorate.log.segment.SealedSegments;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.segment.SegmentReader;
import io.quorate.log.storage.NoSpaceException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StorageFile;
import io.quorate.metrics.DurationCounts;
import io.quorate.metrics.Durations;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Writes records to segments, and fsyncs them on request. One thread; others may read volatile
 * fields. Every exception is fatal to the log.
 *
 * <p>On a copy-on-write file system, overwriting a preallocated segment allocates new space. If the
 * disk is full, the spare segment is deleted to free space, and the write is retried until it
 * succeeds.
 */
final class SegmentWriter {

  /**
   * How many more bytes are certain to fit.
   *
   * @param written position through which records were written at that time
   * @param bytes capacity for groups after that position
   * @param full whether the disk lacks the space for more
   */
  record Capacity(long written, long bytes, boolean full) {}

  private final Storage storage;
  private final int segmentBytes;
  private final LongSupplier nanoTime;
  private final SealedSegments segments;
  private final PreallocatedSegment spare;
  private final PreallocationPace pace;
  private final GroupFormat groups;
  private final long incarnation;
  private final Durations fsyncs = new Durations();
  private final GroupWriter output;

  private volatile @Nullable ActiveSegment current;

  /** When the oldest bytes that still await an fsync were written. */
  private long unsyncedSinceNanos;

  /** Position through which records are written. */
  private volatile long written;

  /** Position through which records are fsynced. Invariant: fsynced <= written. */
  private volatile long fsynced;

  /** Full until {@link #resume}, which only a full disk delays. */
  private volatile Capacity capacity = new Capacity(0, 0, true);

  /** Once records are written beyond this position, the log is busy. Any thread may set it. */
  private volatile long pausePosition = Long.MAX_VALUE;

  /** Offset in the current segment after the last fsynced byte. */
  private long fsyncedOffset;

  /** Whether an fsync has begun and not succeeded: the page cache may differ from the disk. */
  private boolean fsyncFailed;

  private final DiskFullBackoff backoff;

  /**
   * @param nextSnapshotBytes the disk space to keep free for the next snapshot, by log position
   */
  SegmentWriter(
      DataDirectory directory,
      LogSettings settings,
      LongSupplier nanoTime,
      LongUnaryOperator nextSnapshotBytes) {
    this.storage = directory.storage();
    this.segmentBytes = settings.segmentBytes();
    this.nanoTime = nanoTime;
    this.incarnation = directory.incarnation();
    this.backoff = new DiskFullBackoff(nanoTime);
    this.segments = new SealedSegments(storage);
    this.spare =
        new PreallocatedSegment(
            storage, () -> segments.bytes() > 0 ? nextSnapshotBytes.applyAsLong(written) : 0);
    this.pace = new PreallocationPace(segmentBytes, settings.appendSpaceBytes());
    this.groups = new GroupFormat(incarnation);
    int maxGroupBytes = GroupFormat.HEADER_BYTES + Math.min(GroupFormat.TARGET_BYTES, segmentBytes);
    boolean fsyncsEachWrite = settings.fsync().kind() == Fsync.Kind.ALWAYS;
    this.output = new GroupWriter(storage, fsyncsEachWrite, maxGroupBytes);
  }

  /**
   * Resumes a log that is completely fsynced.
   *
   * @param last null when the log has no segment yet; then the first is created
   */
  void resume(@Nullable ActiveSegment last, long position) throws IOException {
    written = position;
    fsynced = position;
    current = last;
    fsyncedOffset = last == null ? 0 : last.offset();
    if (last == null && !roll(0, 0)) {
      throw new NoSpaceException(
          "not enough free space for a segment of " + segmentBytes + " bytes");
    }
    if (segment().freeBytes() < segmentBytes / 2 && !mayCrowdOutSnapshot()) {
      spare.finish(segment().number() + 1, segmentBytes, nanoTime.getAsLong());
    }
    publishCapacity();
  }

  /**
   * Whether the spare segment fits, but may take the space of a snapshot. The segment is then left
   * to the log's thread, which starts once the size of the store is known.
   */
  private boolean mayCrowdOutSnapshot() throws IOException {
    long remainingBytes = storage.usableBytes() - segmentBytes;
    return remainingBytes >= 0 && remainingBytes < Recovery.fileBytes(storage);
  }

  /** Writes groups of the records until they have reached the limit, or the disk is full. */
  void write(ByteBuffer records, int limitBytes) throws IOException {
    long through = written + limitBytes;
    if (backoff.waitNanos() == 0 && tryUnlessDiskFull(() -> writeGroups(records, through))) {
      backoff.reset();
    }
  }

  /** Fsyncs all written records, unless the disk is too full for that. */
  void fsync() throws IOException {
    tryUnlessDiskFull(this::fsyncWritten);
  }

  private interface DiskOperation {
    void run() throws IOException;
  }

  private boolean tryUnlessDiskFull(DiskOperation operation) throws IOException {
    for (boolean retried = false; ; retried = true) {
      try {
        operation.run();
        return true;
      } catch (NoSpaceException full) {
        backoff.start();
        if (retried || !spare.release(nanoTime.getAsLong())) {
          return false;
        }
      }
    }
  }

  private void writeGroups(ByteBuffer records, long through) throws IOException {
    while (records.hasRemaining() && written < through) {
      ActiveSegment segment = segment();
      int bytes = fittingBytes(records, segment.freeBytes() - GroupFormat.HEADER_BYTES);
      if (bytes > 0) {
        writeGroup(segment, records, bytes);
      } else if (!roll(segment.number(), RecordFormat.sizeBytes(records, records.position()))) {
        return;
      }
    }
  }

  /** Size of the records that fit in the next group; 0 when not even the first does. */
  private static int fittingBytes(ByteBuffer records, long maxBytes) {
    int bytes = 0;
    while (records.position() + bytes < records.limit()) {
      int next = bytes + RecordFormat.sizeBytes(records, records.position() + bytes);
      if (next > maxBytes || (bytes > 0 && next > GroupFormat.TARGET_BYTES)) {
        break;
      }
      bytes = next;
    }
    return bytes;
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  private void writeGroup(ActiveSegment segment, ByteBuffer records, int bytes) throws IOException {
    int size = GroupFormat.HEADER_BYTES + bytes;
    Invariants.check(size <= segment.freeBytes(), "a group ends within its segment");
    ByteBuffer group = output.newGroup(segment, size);
    group.put(GroupFormat.HEADER_BYTES, records, records.position(), bytes);
    groups.seal(group, segment.number(), segment.offset(), written, fsynced);
    if (written == fsynced) {
      unsyncedSinceNanos = nanoTime.getAsLong();
    }
    output.write(segment, group);
    records.position(records.position() + bytes);
    current = segment.after(size);
    written += bytes;
  }

  /** Rolls over to the next segment; false if the disk has no space for one. */
  private boolean roll(long number, int recordBytes) throws IOException {
    fsyncWritten();
    long minBytes = (long) SegmentFormat.HEADER_BYTES + GroupFormat.HEADER_BYTES + recordBytes;
    long next = number + 1;
    if (spare.readyBytes() < minBytes
        && !spare.finish(next, Math.max(segmentBytes, minBytes), nanoTime.getAsLong())) {
      return false;
    }
    long sizeBytes = spare.readyBytes();
    StorageFile file = spare.file();
    file.write(SegmentFormat.header(next, written, incarnation), 0);
    file.fsync();
    spare.markTaken();
    ActiveSegment full = current;
    if (full != null) {
      segments.add(new SealedSegments.Sealed(full.number(), written, full.sizeBytes()));
      full.file().close();
    }
    current = new ActiveSegment(next, file, sizeBytes, SegmentFormat.HEADER_BYTES);
    fsyncedOffset = SegmentFormat.HEADER_BYTES;
    return true;
  }

  private void fsyncWritten() throws IOException {
    if (written == fsynced) {
      return;
    }
    Invariants.check(fsyncedOffset <= segment().offset(), "the fsynced offset is in this segment");
    if (fsyncFailed) {
      rewriteUnsynced(segment());
    }
    fsyncFailed = true;
    long startNanos = nanoTime.getAsLong();
    segment().file().fsync();
    fsyncs.add(nanoTime.getAsLong() - startNanos);
    fsyncFailed = false;
    fsyncedOffset = segment().offset();
    fsynced = written;
  }

  /**
   * Rewrites the groups that are not yet fsynced. After a failed fsync, the kernel may mark their
   * pages clean and skip them in the next one.
   */
  private void rewriteUnsynced(ActiveSegment segment) throws IOException {
    var reader =
        new SegmentReader(segment.number(), segment.file(), groups, fsynced, fsyncedOffset);
    if (reader.skip() < segment.offset()) {
      throw new IOException("an fsync failed, and the pending data is no longer readable");
    }
    TailRepair.rewrite(segment.file(), fsyncedOffset, segment.offset());
  }

  /** Prepares more of the next segment if it is time to, after so many bytes of records. */
  void prepareSpare(long writtenBytes) throws IOException {
    if (backoff.isActive() || spare.isReady()) {
      return;
    }
    long startNanos = nanoTime.getAsLong();
    long stepBytes = pace.stepBytes(dueZeros(), writtenBytes, startNanos);
    if (stepBytes > 0) {
      spare.prepare(segment().number() + 1, segmentBytes, stepBytes, startNanos);
      pace.onStep(startNanos, nanoTime.getAsLong());
    }
  }

  /** The disk counts as full until a segment is complete again, so then all of it is due. */
  private long dueZeros() {
    return spare.wasRefused()
        ? segmentBytes
        : pace.dueBytes(segment().offset(), spare.filledBytes());
  }

  /** How many zeros this process has written. Any thread. */
  long preallocatedBytes() {
    return spare.writtenBytes();
  }

  /** Whether the next segment is ready. */
  boolean hasSpare() {
    return spare.isReady();
  }

  /** Nanoseconds until preallocation of the next segment can continue. */
  long spareWaitNanos(long nowNanos) {
    return Math.max(spare.waitNanos(nowNanos), pace.waitNanos(dueZeros(), nowNanos));
  }

  /** Whether the disk was too full for the next segment, and the retry is not yet due. */
  boolean isSpareBackingOff(long nowNanos) {
    return spare.waitNanos(nowNanos) > 0;
  }

  /** Nanoseconds until a write that found the disk full is retried; 0 if there is no such write. */
  long backoffNanos() {
    return backoff.waitNanos();
  }

  /** Ends the backoff, so that the next write is attempted at once. */
  void resetBackoff() {
    backoff.reset();
  }

  /** Whether an fsync has failed, so that written records may not be on the disk. */
  boolean hasFailedFsync() {
    return fsyncFailed;
  }

  /** Updates {@link #capacity}. */
  void publishCapacity() throws IOException {
    long inSpare = spare.readyBytes() - SegmentFormat.HEADER_BYTES - GroupFormat.HEADER_BYTES;
    long inCurrent = segment().freeBytes() - GroupFormat.HEADER_BYTES;
    boolean writable = !backoff.isActive() && spare.canBeWritten(segmentBytes);
    long bytes = writable ? Math.max(0, Math.max(inCurrent, inSpare)) : 0;
    capacity = new Capacity(written, bytes, !writable || spare.wasRefused());
  }

  void close() throws IOException {
    spare.close();
    output.close();
    ActiveSegment segment = current;
    if (segment != null) {
      segment.file().close();
    }
  }

  /** A full log never pauses: its writes would be refused instead of delayed. */
  Capacity capacity() {
    Capacity published = capacity;
    return published.written() > pausePosition && !published.full()
        ? new Capacity(published.written(), 0, false)
        : published;
  }

  /** Offers no capacity once the log has passed this position, until {@link #endPause}. */
  void pauseAfter(long position) {
    pausePosition = position;
  }

  void endPause() {
    pausePosition = Long.MAX_VALUE;
  }

  /** See {@link PreallocatedSegment#leaveFree}. Any thread. */
  void leaveFree(long bytes) {
    spare.leaveFree(bytes);
  }

  /** See {@link PreallocatedSegment#onSpaceFreed}. Any thread. */
  void onSpaceFreed() {
    spare.onSpaceFreed(nanoTime.getAsLong());
  }

  int segmentBytes() {
    return segmentBytes;
  }

  long written() {
    return written;
  }

  long fsynced() {
    return fsynced;
  }

  long unsyncedSinceNanos() {
    return unsyncedSinceNanos;
  }

  SealedSegments segments() {
    return segments;
  }

  /** Total size of the segments in use. */
  long logBytes() {
    ActiveSegment segment = current;
    return segments.bytes() + (segment == null ? 0 : segment.sizeBytes());
  }

  DurationCounts fsyncs() {
    return fsyncs.counts();
  }

  private ActiveSegment segment() {
    ActiveSegment segment = current;
    if (segment == null) {
      throw new IllegalStateException("the log was not replayed yet");
    }
    return segment;
  }
}
