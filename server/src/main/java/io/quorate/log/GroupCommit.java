package io.quorate.log;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Group commit: all records appended while the last force ran go into one write and one force. It
 * has no thread of its own; only one at a time may call {@link #drain}.
 */
final class GroupCommit {

  /** Result of {@link #drain} when there is nothing to do until more is appended. */
  static final long NOTHING_TO_DO = Long.MAX_VALUE;

  private static final long MEND_AGAIN_NANOS = 1_000_000_000;

  /**
   * At least this much of the spare segment is prepared per drain, so that no drain has to wait for
   * all of it.
   */
  private static final int LEAST_SLICE_BYTES = 1 << 20;

  private static final ByteBuffer NO_RECORDS = ByteBuffer.allocate(0);

  private final SegmentWriter segments;
  private final Fsync fsync;
  private final LongSupplier nanoTime;
  private final Log.Listener listener;
  private final Supplier<ByteBuffer> records;
  private final BooleanSupplier formatAllows;
  private final AtomicReference<@Nullable IOException> failure = new AtomicReference<>();

  /** Records taken from the queue that found no room yet. */
  private ByteBuffer rest = NO_RECORDS;

  /** Whether records wait until the directory has a newer format, for which there is no room. */
  private boolean awaitsFormat;

  /** Null once the log's end is repaired. */
  private @Nullable TailRepair mending;

  private volatile long persisted;

  /** Position through which a caller wants the log forced. */
  private volatile long wanted;

  /**
   * Position through which a drain forces before it reports records as persisted, whatever the
   * fsync setting.
   */
  private volatile long promised;

  GroupCommit(
      SegmentWriter segments,
      Fsync fsync,
      LongSupplier nanoTime,
      Log.Listener listener,
      Supplier<ByteBuffer> records,
      BooleanSupplier formatAllows) {
    this.segments = segments;
    this.fsync = fsync;
    this.nanoTime = nanoTime;
    this.listener = listener;
    this.records = records;
    this.formatAllows = formatAllows;
  }

  /**
   * Continues a log. All of it is persisted once its end is repaired: at once, if there is room.
   */
  void resume(TailRepair end) throws IOException {
    mending = end;
    if (tryMend()) {
      persisted = end.position();
    }
  }

  private boolean tryMend() throws IOException {
    TailRepair end = mending;
    if (end == null) {
      return true;
    }
    try {
      segments.resume(end.mend(), end.position());
      mending = null;
      return true;
    } catch (NoSpaceException full) {
      if (!end.hasLog()) {
        throw full;
      }
      return false;
    }
  }

  /**
   * Writes all appended records, forces them if that is due, and reports what is persisted.
   *
   * @return after how many nanoseconds it should be called again if nothing is appended meanwhile
   */
  long drain() {
    if (failure.get() != null) {
      return NOTHING_TO_DO;
    }
    try {
      if (!tryMend()) {
        return MEND_AGAIN_NANOS;
      }
      long before = segments.written();
      awaitsFormat = !formatAllows.getAsBoolean();
      if (!awaitsFormat && !rest.hasRemaining()) {
        rest = records.get();
        awaitsFormat = !formatAllows.getAsBoolean(); // for a record that was appended just now
      }
      if (!awaitsFormat) {
        segments.write(rest);
      }
      long now = nanoTime.getAsLong();
      if (isForceDue(now)) {
        segments.force();
      }
      reportPersisted();
      segments.prepareSpare(Math.max(LEAST_SLICE_BYTES, 2 * (segments.written() - before)), now);
      segments.publishRoom();
      return awaitsFormat ? MEND_AGAIN_NANOS : nextNanos(now);
    } catch (IOException wrong) {
      fail(wrong);
      return NOTHING_TO_DO;
    }
  }

  /**
   * Whether the last {@link #drain} found no room. Then it need not be called earlier when more is
   * appended.
   */
  boolean lacksRoom() {
    return awaitsFormat || mending != null || rest.hasRemaining() || segments.shortageNanos() > 0;
  }

  private boolean isForceDue(long now) {
    if (segments.forced() < Math.max(wanted, promised)) {
      return true;
    }
    return switch (fsync.kind()) {
      case ALWAYS -> true;
      case INTERVAL -> now - segments.unforcedSinceNanos() >= fsync.intervalNanos();
      case NEVER -> false;
    };
  }

  private void reportPersisted() {
    boolean onDisk = fsync.kind() == Fsync.Kind.ALWAYS || segments.isDoubtful();
    long through = onDisk ? segments.forced() : segments.written();
    if (through > persisted && failure.get() == null) {
      persisted = through;
      listener.persisted(through);
    }
  }

  private long nextNanos(long now) {
    long shortageNanos = segments.shortageNanos();
    if (shortageNanos > 0) {
      return shortageNanos;
    }
    boolean canGoOn = rest.hasRemaining() && segments.hasSpare();
    if (canGoOn || segments.forced() < Math.min(Math.max(wanted, promised), segments.written())) {
      return 0;
    }
    long next = segments.hasSpare() ? NOTHING_TO_DO : segments.spareWaitNanos(now);
    if (fsync.kind() == Fsync.Kind.INTERVAL && segments.written() > segments.forced()) {
      long due = segments.unforcedSinceNanos() + fsync.intervalNanos() - now;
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

  /** Asks the next drain to force the log through the position, whatever the fsync setting. */
  void want(long position) {
    wanted = position;
  }

  /**
   * Marks the record that begins at this position, the next one, as a promise to other nodes: it
   * counts as persisted only once it is forced, whatever the fsync setting. Called on the thread
   * that appends.
   */
  void promise(long position) {
    promised = position + 1;
  }

  /** Writes and forces as much as there is room for. */
  void close() {
    want(Long.MAX_VALUE);
    segments.tryAgain();
    drain();
  }

  long persisted() {
    return persisted;
  }
}
