package io.quorate.core.state;

import io.quorate.core.data.Disk;
import java.util.ArrayDeque;

/**
 * Actions that wait until everything written to the disk before them is persisted. Not thread-safe.
 */
public final class PersistenceWaits {

  private record Waiting(long position, Runnable action) {}

  private final Disk disk;
  private final ArrayDeque<Waiting> oldestFirst = new ArrayDeque<>();
  private long persisted;

  /** The persisted position when {@link #isStuck} last saw progress, and the time of that call. */
  private long lastProgress;

  private long lastProgressNanos;

  public PersistenceWaits(Disk disk) {
    this.disk = disk;
    this.persisted = disk.persisted();
  }

  /** Runs the action once everything written to the disk so far is persisted, possibly at once. */
  public void afterPersisted(Runnable action) {
    long position = disk.position();
    if (position <= persisted) {
      action.run();
    } else {
      oldestFirst.add(new Waiting(position, action));
    }
  }

  /** Everything written to the disk through this position is persisted. */
  public void onPersisted(long position) {
    persisted = Math.max(persisted, position);
    Waiting oldest = oldestFirst.peek();
    while (oldest != null && oldest.position() <= persisted) {
      oldestFirst.remove();
      oldest.action().run();
      oldest = oldestFirst.peek();
    }
  }

  /**
   * Whether records are waiting and the disk has persisted none for this long. Call it every few
   * milliseconds to tens of milliseconds.
   */
  public boolean isStuck(long timeoutNanos, long nowNanos) {
    if (persisted >= disk.position() || persisted != lastProgress) {
      lastProgress = persisted;
      lastProgressNanos = nowNanos;
    }
    return nowNanos - lastProgressNanos > timeoutNanos;
  }

  /** Whether any action is waiting. */
  public boolean isWaiting() {
    return !oldestFirst.isEmpty();
  }

  public long persisted() {
    return persisted;
  }
}
