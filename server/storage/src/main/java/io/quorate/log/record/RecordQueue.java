package io.quorate.log.record;

import io.quorate.core.data.Invariants;
import io.quorate.core.data.Journal;
import java.nio.ByteBuffer;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Double buffer of records that are appended but not yet written. One thread appends; the consumer
 * takes all records at once and writes them while appending continues.
 */
public final class RecordQueue {

  private final Object lock = new Object();

  /** Receives new records. Guarded by the lock. */
  private RecordWriter filling;

  /** Position of the first record in {@link #filling}. Written by the consumer, under the lock. */
  private long fillingFrom;

  /**
   * Records that are being written. Swapped with {@link #filling} under the lock; otherwise only
   * the consumer uses it.
   */
  private RecordWriter draining;

  /** Position of the first record whose memory is not yet released. Written by the consumer. */
  private volatile long retainedFrom;

  /** End of all appended records. Written under the lock. */
  private volatile long position;

  /** End of the records that the consumer should take now. Written by the appending thread. */
  private volatile long submitted;

  /** Called after each append. */
  private Runnable onAppend = this::submit;

  private volatile @Nullable Thread consumer;

  /**
   * The consumer while it waits, otherwise null: unparking a thread that does not wait costs as
   * much as waking it.
   */
  private volatile @Nullable Thread waiting;

  /** Creates a queue whose backlog is expected to stay below the limit. */
  public RecordQueue(int limitBytes) {
    filling = new RecordWriter(limitBytes);
    draining = new RecordWriter(limitBytes);
  }

  /** Resumes at a position. Must be called before any other method. */
  public void resume(long from) {
    fillingFrom = from;
    retainedFrom = from;
    position = from;
    submitted = from;
  }

  public long position() {
    return position;
  }

  public void append(Consumer<Journal> call) {
    synchronized (lock) {
      call.accept(filling);
      position = fillingFrom + filling.size();
    }
    onAppend.run();
  }

  /** Wakes the consumer for all records appended so far. Called on the appending thread. */
  public void submit() {
    if (submitted != position) {
      submitted = position;
      LockSupport.unpark(waiting);
    }
  }

  /** All records appended since the last call. Valid until {@link #release}, which must follow. */
  public ByteBuffer take() {
    synchronized (lock) {
      Invariants.check(retainedFrom == fillingFrom, "taken records are released before the next");
      RecordWriter empty = draining;
      draining = filling;
      filling = empty;
      fillingFrom = position;
      return draining.records();
    }
  }

  /** End of the records that were taken. Consumer only, which alone changes it. */
  public long taken() {
    return fillingFrom;
  }

  /** Frees the memory of the taken records, which are written. Consumer only. */
  @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
  public void release() {
    retainedFrom += draining.size();
    draining.clear();
  }

  /** The size of the records that take memory: all but the released ones. */
  public long retainedBytes() {
    return position - retainedFrom;
  }

  /**
   * Sets the thread that takes records and waits for them.
   *
   * @param scheduleSubmit must arrange for a call of {@link #submit}
   */
  public void setConsumer(Thread thread, Runnable scheduleSubmit) {
    onAppend = scheduleSubmit;
    consumer = thread;
  }

  /** Waits until the timeout, {@link #submit} or {@link #wake}. Consumer only. */
  public void await(long nanos) {
    waiting = Thread.currentThread();
    if (hasTakenSubmitted()) {
      LockSupport.parkNanos(this, nanos);
    }
    waiting = null;
  }

  /** Waits until the timeout or {@link #wake}, ignoring new records. Consumer only. */
  public void pause(long nanos) {
    LockSupport.parkNanos(this, nanos);
  }

  /** Ends the current {@link #await} or {@link #pause}, or else the next one. Any thread. */
  public void wake() {
    LockSupport.unpark(consumer);
  }

  private boolean hasTakenSubmitted() {
    synchronized (lock) {
      return submitted <= fillingFrom;
    }
  }
}
