package io.quorate.core;

import io.quorate.core.data.Disk;
import io.quorate.core.data.Mutation;

/** A disk that persists at once, and whose capacity a test sets. Appends use up that capacity. */
public final class LimitedDisk extends Disk.None {

  private long freeBytes = Long.MAX_VALUE;
  private boolean full;

  /** Leaves this capacity, with more to come. */
  public void setBusy(long bytes) {
    freeBytes = bytes;
    full = false;
  }

  /** Leaves no capacity, and none to come. */
  public void fill() {
    freeBytes = 0;
    full = true;
  }

  @Override
  public long freeBytes() {
    return freeBytes;
  }

  @Override
  public boolean isFull() {
    return full;
  }

  @Override
  public void stored(Mutation mutation) {
    freeBytes -= mutation.sizeBytes();
  }
}
