package io.quorate.logging;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.slf4j.LoggerFactory;

/**
 * Standard error as the destination of the log. A node queues its lines for a separate thread, so
 * that a reader that stalls cannot block an event loop. Lines that do not fit into the queue are
 * dropped and counted. Thread-safe.
 */
public final class StandardError extends OutputStream {
  private static final int MAX_QUEUED_BYTES = 1 << 20;

  /** How long an exiting process waits for its last lines. */
  private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** How often dropped lines are reported while the queue never runs empty. */
  private static final long REPORT_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** The stream of this process. */
  public static final StandardError INSTANCE = new StandardError(MAX_QUEUED_BYTES);

  private final ArrayDeque<byte[]> queue = new ArrayDeque<>();
  private long maxQueuedBytes;

  /** Includes the line that is being written. */
  private long queuedBytes;

  private long dropped;
  private boolean queueing;

  StandardError(long maxQueuedBytes) {
    this.maxQueuedBytes = maxQueuedBytes;
  }

  /** From now on, no write blocks. Until now, each one went straight to {@code System.err}. */
  public void startQueueing() {
    // A thread that is blocked in System.err would hold its lock.
    startQueueing(
        new FileOutputStream(FileDescriptor.err),
        lines ->
            LoggerFactory.getLogger(StandardError.class)
                .warn("dropped {} log lines, because standard error was not read in time", lines));
  }

  /**
   * @param onDropped is told how many lines were dropped, once the queue is empty again or after
   *     {@link #REPORT_NANOS}
   */
  synchronized void startQueueing(OutputStream out, LongConsumer onDropped) {
    queueing = true;
    Thread writer = new Thread(() -> copyTo(out, onDropped), "stderr");
    writer.setDaemon(true);
    writer.start();
  }

  @Override
  public void write(int oneByte) {
    write(new byte[] {(byte) oneByte}, 0, 1);
  }

  /** Takes one log event. */
  @Override
  public synchronized void write(byte[] bytes, int offset, int length) {
    if (!queueing) {
      System.err.write(bytes, offset, length);
      System.err.flush();
    } else if (queuedBytes + length > maxQueuedBytes) {
      dropped++;
    } else {
      queue.add(Arrays.copyOfRange(bytes, offset, offset + length));
      queuedBytes += length;
      notifyAll();
    }
  }

  /**
   * Whether to log a line of a kind that clients can cause in any number. Such lines get half of
   * the queue, so that they cannot displace warnings. A line that is not admitted counts as
   * dropped.
   */
  public synchronized boolean admitBulkLine() {
    if (queuedBytes > maxQueuedBytes / 2) {
      dropped++;
      return false;
    }
    return true;
  }

  private synchronized boolean hasSpaceForReport() {
    return queuedBytes <= maxQueuedBytes / 4 * 3;
  }

  private void copyTo(OutputStream out, LongConsumer onDropped) {
    long reported = 0;
    long reportedNanos = System.nanoTime();
    try {
      while (true) {
        byte[] line = take();
        try {
          out.write(line);
        } catch (IOException closed) {
          // Nobody is left to tell.
        }
        boolean overdue = System.nanoTime() - reportedNanos > REPORT_NANOS;
        boolean empty = written(line);
        long total = empty || (overdue && hasSpaceForReport()) ? droppedLines() : reported;
        if (total > reported) {
          onDropped.accept(total - reported);
          reported = total;
          reportedNanos = System.nanoTime();
        }
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized byte[] take() throws InterruptedException {
    while (queue.isEmpty()) {
      wait();
    }
    return queue.remove();
  }

  /** Returns whether the queue is empty. */
  private synchronized boolean written(byte[] line) {
    queuedBytes -= line.length;
    notifyAll();
    return queue.isEmpty();
  }

  /** How many log events have been dropped. */
  public synchronized long droppedLines() {
    return dropped;
  }

  /** Drops nothing more, because the process is about to exit, and its last lines say why. */
  public synchronized void keepAll() {
    maxQueuedBytes = Long.MAX_VALUE;
  }

  /** Waits until all lines are written, but not for long. */
  public synchronized void drain() {
    long deadlineNanos = System.nanoTime() + DRAIN_NANOS;
    try {
      for (long left = DRAIN_NANOS;
          queuedBytes > 0 && left > 0;
          left = deadlineNanos - System.nanoTime()) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
      }
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }
}
