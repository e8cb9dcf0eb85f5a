package io.quorate.node;

import io.quorate.core.state.WallClock;
import io.quorate.log.directory.ClockRecord;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.storage.FileFailure;
import io.quorate.process.Background;
import java.io.IOException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This machine's wall clock. Also persists the cluster time in the data directory, on a background
 * thread: soon after the wall clock is stepped, and otherwise every minute.
 */
final class MachineClock implements WallClock {

  private static final Logger LOG = LoggerFactory.getLogger(MachineClock.class);
  private static final long NANOS_PER_MILLI = 1_000_000;

  /** Readings of two clocks within this interval are treated as simultaneous. */
  private static final long SIMULTANEOUS_NANOS = 10 * NANOS_PER_MILLI;

  private static final int MAX_ATTEMPTS = 5;
  private static final long STORE_INTERVAL_NANOS = TimeUnit.MINUTES.toNanos(1);

  private final @Nullable DataDirectory directory;
  private final MachineBoot boot;
  private final LongSupplier wallMillis;
  private final Executor writer;

  /** The most recently stored offset. Confined to the core's thread. */
  private long storedAheadMillis;

  private long storedAtNanos;
  private boolean hasStored;

  /** Whether this process has ever held a value with a TTL. */
  private boolean hasHadExpiringValues;

  /**
   * @param directory null for an in-memory node
   * @param writer runs the writes to the directory
   */
  MachineClock(
      @Nullable DataDirectory directory,
      MachineBoot boot,
      LongSupplier wallMillis,
      Executor writer) {
    this.directory = directory;
    this.boot = boot;
    this.wallMillis = wallMillis;
    this.writer = writer;
    this.storedAheadMillis = directory == null ? 0 : directory.clockOffsetMillis();
  }

  static MachineClock of(@Nullable DataDirectory directory) {
    Background background = new Background("clock");
    return new MachineClock(
        directory,
        MachineBoot.current(),
        System::currentTimeMillis,
        task -> background.call(Executors.callable(task)));
  }

  /** Reads again if the thread was paused between reading the two clocks. */
  @Override
  public long millis(long nowNanos) {
    long before = System.nanoTime();
    long millis = wallMillis.getAsLong();
    for (int attempts = 1;
        attempts < MAX_ATTEMPTS && System.nanoTime() - before > SIMULTANEOUS_NANOS;
        attempts++) {
      before = System.nanoTime();
      millis = wallMillis.getAsLong();
    }
    return millis - (before - nowNanos) / NANOS_PER_MILLI;
  }

  @Override
  public long sleptMillis() {
    long upMillis = boot.upMillis();
    return upMillis == 0 ? 0 : upMillis - System.nanoTime() / NANOS_PER_MILLI;
  }

  /**
   * Resumes from the stored time if the machine has not rebooted. After a reboot, the wall clock
   * either has the same offset from the cluster time as before, or has been corrected. This method
   * picks the earlier of those two times, which expires fewer values, but never goes back before
   * the stored time.
   */
  @Override
  public Estimate estimate(long nowNanos) {
    if (directory == null) {
      return new Estimate(0, false);
    }
    long aheadMillis = directory.clockOffsetMillis();
    ClockRecord last = lastCheckpoint(directory);
    if (last == null) {
      return new Estimate(aheadMillis, false);
    }
    ClockRecord now = checkpoint(0);
    long lastAheadMillis = last.clusterMillis() - millis(nowNanos);
    return last.isFromSameBoot(now)
        ? new Estimate(lastAheadMillis + now.uptimeMillis() - last.uptimeMillis(), true)
        : new Estimate(
            LongStream.of(0, aheadMillis)
                .filter(ahead -> ahead >= lastAheadMillis)
                .min()
                .orElse(lastAheadMillis),
            false);
  }

  private static @Nullable ClockRecord lastCheckpoint(DataDirectory directory) {
    try {
      return directory.clockRecord();
    } catch (IOException unreadable) {
      LOG.warn("cannot read the stored cluster time: {}", FileFailure.describe(unreadable));
      return null;
    }
  }

  private ClockRecord checkpoint(long clusterMillis) {
    return new ClockRecord(
        boot.id().getMostSignificantBits(),
        boot.id().getLeastSignificantBits(),
        boot.upMillis(),
        clusterMillis);
  }

  @Override
  public void save(long clusterMillis, long measuredAheadMillis, boolean hasExpiringValues) {
    long now = System.nanoTime();
    hasHadExpiringValues |= hasExpiringValues;
    // Only expiring values depend on the offset.
    long aheadMillis = hasHadExpiringValues ? measuredAheadMillis : 0;
    boolean wasStepped = Math.abs(aheadMillis - storedAheadMillis) >= MIN_STEP_MILLIS;
    if (directory == null
        || (hasStored && !wasStepped && now - storedAtNanos < STORE_INTERVAL_NANOS)) {
      return;
    }
    if (wasStepped) {
      logOffset(aheadMillis);
    }
    hasStored = true;
    storedAtNanos = now;
    storedAheadMillis = aheadMillis;
    DataDirectory to = directory;
    writer.execute(
        () -> store(to, clusterMillis + (System.nanoTime() - now) / NANOS_PER_MILLI, aheadMillis));
  }

  private static void logOffset(long aheadMillis) {
    if (aheadMillis == 0) {
      LOG.info("expiry uses this machine's wall clock again");
    } else {
      LOG.info(
          "this machine's wall clock was stepped or differs from the leader's; expiry uses the cluster time, which is {} ms {} the wall clock",
          Math.abs(aheadMillis),
          aheadMillis < 0 ? "behind" : "ahead of");
    }
  }

  private void store(DataDirectory to, long clusterMillis, long aheadMillis) {
    try {
      to.storeClock(checkpoint(clusterMillis), aheadMillis);
    } catch (IOException failed) {
      LOG.warn("cannot store the cluster time: {}", FileFailure.describe(failed));
    }
  }
}
