package io.quorate.log;

import io.quorate.core.data.Invariants;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.record.RecordQueue;
import io.quorate.log.recovery.TailRepair;
import io.quorate.log.storage.NoSpaceException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: all records appended during the last fsync share one write and one fsync. This
 * class has no thread; only one thread at a time may call {@link #drain}.
 */
final class GroupCommit {

  /** Result of {@link #drain} when there is nothing to do until more is appended. */
  static final long NOTHING_TO_DO = Long.MAX_VALUE;

  /** The log is sealed once nothing was written for this long. */
  private static final long SEAL_AFTER_NANOS = 1_000_000_000;

  private static final long DISK_FULL_RETRY_NANOS = 1_000_000_000;

  /**
   * One fsync covers about this much at most. A leader collects larger backlogs than its followers,
   * so without a limit, its fsyncs would take longer on an equal disk, and it would hand over.
   */
  static final int STEP_BYTES = 8 << 20;

  private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

  private final SegmentWriter segments;
  private final LogSeal seal;
  private final Fsync fsync;
  private final LongSupplier nanoTime;
  private final Log.Listener listener;
  private final RecordQueue records;
  private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();

  /** Records taken from the queue but not yet written. After a drain, they lack disk space. */
  private ByteBuffer unwritten = NO_RECORDS;

  /** The pending tail repair; null once it is done. */
  private @Nullable TailRepair pendingRepair;

  /** When records were last written, or a seal was last attempted. */
  private long idleSinceNanos;

  private boolean closing;

  /** Position through which records were reported. Invariant: persisted <= written <= appended. */
  private volatile long persisted;

  /** Position through which a caller wants the log fsynced. */
  private volatile long fsyncRequestedThrough;

  /**
   * Position through which a drain fsyncs before it reports records as persisted, whatever the
   * fsync policy.
   */
  private volatile long fsyncBarrier;

  GroupCommit(
      SegmentWriter segments,
      LogSeal seal,
      Fsync fsync,
      LongSupplier nanoTime,
      Log.Listener listener,
      RecordQueue records) {
    this.segments = segments;
    this.seal = seal;
    this.fsync = fsync;
    this.nanoTime = nanoTime;
    this.listener = listener;
    this.records = records;
  }

  /**
   * Resumes a log. All of it is persisted once its tail is repaired, which happens at once unless
   * the disk is full.
   */
  void resume(TailRepair repair) throws IOException {
    pendingRepair = repair;
    if (tryRepair()) {
      persisted = repair.position();
    }
  }

  private boolean tryRepair() throws IOException {
    TailRepair repair = pendingRepair;
    if (repair == null) {
      return true;
    }
    try {
      segments.resume(repair.repair(), repair.position());
      pendingRepair = null;
      sealWritten(nanoTime.getAsLong());
      return true;
    } catch (NoSpaceException full) {
      if (!repair.hasLog()) {
        throw full;
      }
      return false;
    }
  }

  /**
   * Writes all appended records, fsyncs them if that is due, and reports what is persisted.
   *
   * @return nanoseconds until the next call is due, unless more is appended
   */
  long drain() {
    while (true) {
      long before = segments.written();
      long nextNanos = step();
      if (!unwritten.hasRemaining() || segments.written() - before < STEP_BYTES) {
        return nextNanos;
      }
    }
  }

  /** Drains records until {@link #STEP_BYTES} are written. */
  private long step() {
    if (failure.get() != null) {
      return NOTHING_TO_DO;
    }
    try {
      if (!tryRepair()) {
        return DISK_FULL_RETRY_NANOS;
      }
      long before = segments.written();
      if (!unwritten.hasRemaining()) {
        unwritten = records.take();
      }
      segments.write(unwritten, STEP_BYTES);
      if (!unwritten.hasRemaining()) {
        unwritten = NO_RECORDS;
        records.release();
      }
      long now = nanoTime.getAsLong();
      if (segments.written() > before) {
        idleSinceNanos = now;
      }
      if (closing || nanosUntilSeal(now) == 0) {
        sealWritten(now);
      }
      if (isFsyncDue(now)) {
        segments.fsync();
      }
      reportPersisted();
      segments.prepareSpare(segments.written() - before);
      segments.publishCapacity();
      return Math.min(nextNanos(now), nanosUntilSeal(now));
    } catch (IOException error) {
      fail(error);
      return NOTHING_TO_DO;
    }
  }

  /**
   * Whether the last {@link #drain} ran out of disk space. If so, new records are no reason to
   * drain earlier.
   */
  boolean isDiskFull() {
    return pendingRepair != null || unwritten.hasRemaining() || segments.backoffNanos() > 0;
  }

  private long nanosUntilSeal(long now) {
    return seal.covers(segments.written())
        ? NOTHING_TO_DO
        : Math.max(0, SEAL_AFTER_NANOS - (now - idleSinceNanos));
  }

  /** Fsyncs and seals the log whatever the fsync policy, as far as the free disk space allows. */
  private void sealWritten(long now) throws IOException {
    idleSinceNanos = now;
    segments.fsync();
    seal.advance(segments.fsynced());
  }

  private boolean isFsyncDue(long now) {
    if (segments.fsynced() < Math.max(fsyncRequestedThrough, fsyncBarrier)) {
      return true;
    }
    if (segments.hasFailedFsync()) {
      return true; // nothing more is reported as persisted until one succeeds
    }
    return switch (fsync.kind()) {
      case ALWAYS -> true;
      case INTERVAL -> now - segments.unsyncedSinceNanos() >= fsync.intervalNanos();
      case NEVER -> false;
    };
  }

  private void reportPersisted() {
    checkInvariants();
    boolean onDisk = fsync.kind() == Fsync.Kind.ALWAYS || segments.hasFailedFsync();
    long through = onDisk ? segments.fsynced() : segments.written();
    if (through > persisted && failure.get() == null) {
      persisted = through;
      listener.persisted(through);
    }
  }

  /**
   * Precedes each report, because a wrong position would acknowledge a record that is not stored.
   */
  private void checkInvariants() {
    long written = segments.written();
    Invariants.check(persisted <= written, "only written records are persisted");
    Invariants.check(segments.fsynced() <= written, "only written records are fsynced");
    Invariants.check(written <= records.position(), "only appended records are written");
    Invariants.check(
        written + unwritten.remaining() == records.taken(),
        "a taken record is written once, or waits");
  }

  private long nextNanos(long now) {
    long backoffNanos = segments.backoffNanos();
    if (backoffNanos > 0) {
      return backoffNanos;
    }
    boolean canContinue = unwritten.hasRemaining() && !segments.isSpareBackingOff(now);
    if (canContinue
        || segments.fsynced()
            < Math.min(Math.max(fsyncRequestedThrough, fsyncBarrier), segments.written())) {
      return 0;
    }
    // A pause counts from the end of the preallocation, which may be long after now.
    long next = segments.hasSpare() ? NOTHING_TO_DO : segments.spareWaitNanos(nanoTime.getAsLong());
    if (segments.capacity().full()) {
      // A copy-on-write disk can be full although the spare segment is ready.
      next = Math.min(next, DISK_FULL_RETRY_NANOS);
    }
    if (fsync.kind() == Fsync.Kind.INTERVAL && segments.written() > segments.fsynced()) {
      long due = segments.unsyncedSinceNanos() + fsync.intervalNanos() - now;
      next = Math.min(next, Math.max(0, due));
    }
    return next;
  }

  /** Fails the log: from now on nothing is reported as persisted. Any thread. */
  void fail(IOException cause) {
    if (failure.compareAndSet(null, cause)) {
      listener.failed(cause);
    }
  }

  boolean hasFailed() {
    return failure.get() != null;
  }

  /** Makes the next drain fsync the log through the position, whatever the fsync policy. */
  void requestFsync(long position) {
    fsyncRequestedThrough = position;
  }

  /**
   * Marks the next record, which starts at this position, as a promise to other nodes: it counts as
   * persisted only after an fsync, whatever the fsync policy. Called on the appending thread.
   */
  void requireFsync(long position) {
    fsyncBarrier = position + 1;
  }

  /** Writes, fsyncs and seals as much as the free disk space allows. */
  void close() {
    closing = true;
    segments.resetBackoff();
    drain();
  }

  long persisted() {
    return persisted;
  }
}
