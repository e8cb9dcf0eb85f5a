package io.quorate.replication;

import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongConsumer;

/**
 * Passes the log's persisted position to the core's loop. While the loop can do nothing with it
 * before a follower replies, the log's thread does not wake the loop.
 *
 * <p>With one client that waits for each write, that saves 8 % of the leader's CPU time (5 to 10),
 * and leaves the rate as it is. Measured on three nodes with disks, two cores and Java 17.
 *
 * <p>Each thread writes its own volatile field before it reads the other's. So if {@link #report}
 * and {@link #resume} race, at least one of them delivers the position.
 */
final class PersistedReports {
  private final Executor loop;
  private final LongConsumer receiver;
  private final Runnable delivery = this::deliver;

  /** Written by the log's thread. */
  private volatile long reported;

  /** Written by the loop. */
  private volatile boolean deferred;

  /** Owned by the loop. Invariant: delivered <= reported. */
  private long delivered;

  PersistedReports(Executor loop, LongConsumer receiver) {
    this.loop = loop;
    this.receiver = receiver;
  }

  /** Runs on the log's thread. */
  void report(long position) {
    reported = position;
    if (!deferred) {
      scheduleDelivery();
    }
  }

  /** Holds back reports until {@link #resume}. Runs on the loop. */
  void defer() {
    deferred = true;
  }

  /** Runs on the loop. */
  void resume() {
    if (deferred) {
      deferred = false;
      if (reported > delivered) {
        scheduleDelivery();
      }
    }
  }

  private void scheduleDelivery() {
    try {
      loop.execute(delivery);
    } catch (RejectedExecutionException stopped) {
      // An aborted node ends its loops first, and the log's thread must still close the files.
    }
  }

  private void deliver() {
    long position = reported;
    if (position > delivered) {
      delivered = position;
      receiver.accept(position);
    }
  }
}
