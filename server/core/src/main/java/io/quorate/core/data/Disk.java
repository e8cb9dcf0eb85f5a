package io.quorate.core.data;

import java.util.List;

/**
 * A journal that outlives the process. A record is persisted once {@code Node.onPersisted} has
 * reported its position. No method blocks.
 */
public interface Disk extends Journal {

  /** The position of the latest record. Positions grow with every record. */
  long position();

  /**
   * All records through this position are persisted. At startup, that normally includes everything
   * that was recovered.
   */
  long persisted();

  /** The size of the records that are not persisted. */
  long unpersistedBytes();

  /** How much this process has written besides records: snapshots and preallocation. Only grows. */
  long backgroundBytesWritten();

  /** How many more bytes of mutations are guaranteed to fit. */
  long freeBytes();

  /**
   * Whether waiting will bring no more {@link #freeBytes}: the file system has refused space, a
   * running snapshot needs it, the log has failed, or the data is lost. The bytes that are still
   * free may be used. Becomes false by itself once space is freed.
   *
   * <p>A disk that has too few free bytes and is not full is <em>busy</em>. Unless more is appended
   * or the disk stalls, the largest write will fit, or the disk will turn out to be full.
   */
  boolean isFull();

  /**
   * Whether the stored data has disappeared under the running node. Then no bytes are free, for
   * good.
   */
  boolean isLost();

  /** Whether no bytes are free, and waiting will not change that. */
  static boolean isExhausted(Disk disk) {
    return disk.isFull() && disk.freeBytes() <= 0;
  }

  /** Why the disk {@link #isFull}, worded to follow "the disk". */
  static String problem(Disk disk) {
    return disk.isLost() ? "has lost files of DATA_DIR" : "is full";
  }

  /** For a node that keeps everything in memory: each record counts as persisted at once. */
  Disk NONE = new None();

  /** Discards every record. */
  class None implements Disk {

    @Override
    public long position() {
      return 0;
    }

    @Override
    public long persisted() {
      return 0;
    }

    @Override
    public long unpersistedBytes() {
      return 0;
    }

    @Override
    public long backgroundBytesWritten() {
      return 0;
    }

    @Override
    public long freeBytes() {
      return Long.MAX_VALUE;
    }

    @Override
    public boolean isFull() {
      return false;
    }

    @Override
    public boolean isLost() {
      return false;
    }

    @Override
    public void stored(Mutation mutation) {}

    @Override
    public void storedBatch(List<Mutation> write) {}

    @Override
    public void skipped(long version) {}

    @Override
    public void voted(Leadership leadership) {}

    @Override
    public void tombstonesCollected(long tombstoneFloor) {}

    @Override
    public void installStarted(SnapshotHead head) {}

    @Override
    public void snapshotMutation(Mutation mutation) {}

    @Override
    public void switchedToInPlace() {}

    @Override
    public void chunkReceived(int number) {}

    @Override
    public void installed() {}

    @Override
    public void entered(EpochState epochState) {}

    @Override
    public void membership(Membership membership) {}
  }
}
