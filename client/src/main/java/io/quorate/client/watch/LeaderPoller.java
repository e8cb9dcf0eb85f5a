package io.quorate.client.watch;

import io.quorate.client.QuorateException;
import java.lang.System.Logger.Level;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Tells the live copies of a client the leader's position every few seconds, with one request for
 * all. Runs only while there are copies. Guarded by the lock of its {@link Watches}.
 */
final class LeaderPoller {
  static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(4);

  private final Watches watches;
  private final LeaderPositions leaders;

  /** Its own, so that no reload delays a poll. */
  private final Executor thread;

  private boolean running;

  LeaderPoller(Watches watches, LeaderPositions leaders) {
    this.watches = watches;
    this.leaders = leaders;
    this.thread = watches.threads.newPool("cache-poller", 1);
  }

  /** The caller holds the lock. */
  void start() {
    if (!running) {
      scheduleAt(System.nanoTime() + INTERVAL_NANOS);
      running = true;
    }
  }

  private void scheduleAt(long nanos) {
    watches.threads.schedule(() -> thread.execute(this::run), nanos - System.nanoTime());
  }

  private void run() {
    long startNanos = System.nanoTime();
    synchronized (watches) {
      running = !watches.copies().isEmpty();
      if (!running) {
        return;
      }
    }
    try {
      poll();
    } catch (QuorateException failed) {
      // The copies turn stale, and their streams report a refusal.
      Watches.log().log(Level.DEBUG, "the leader's position is unknown", failed);
    } finally {
      scheduleAt(startNanos + INTERVAL_NANOS);
    }
  }

  private void poll() {
    LeaderPositions.Position leader = leaders.now();
    synchronized (watches) {
      watches.copies().forEach(copy -> copy.onLeader(leader));
    }
  }
}
