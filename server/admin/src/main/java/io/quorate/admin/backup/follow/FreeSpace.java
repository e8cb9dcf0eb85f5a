package io.quorate.admin.backup.follow;

import io.quorate.log.DiskSpace;
import io.quorate.log.LogSettings;
import java.io.File;
import java.nio.file.Path;
import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * How much of its disk a backup may use. Nothing tells which nodes share that disk, so by default
 * the backup leaves enough for all of them. Thread-safe.
 */
final class FreeSpace {

  /**
   * Who may use a part of the reserve while a base is taken. Without that, a folder with one base
   * could never shrink once it has reached the reserve.
   */
  enum Borrower {
    NONE,
    /** A base that lets all other files be deleted. */
    BASE,
    /** The first base of a run, and the writes without which it is never confirmed. */
    BASE_AND_WRITES
  }

  private static final long MIB = 1 << 20;

  private static final long MAX_MARGIN_BYTES = 64 * MIB;
  private static final int MARGINS_PER_DISK = 16;
  private static final int MARGINS_PER_MIN_RESERVE = 4;

  private final LongSupplier totalBytes;
  private final LongSupplier usableBytes;
  private final OptionalLong minFree;

  /** What all nodes may need; 0 until a leader has responded. */
  private volatile long nodesBytes;

  private volatile Borrower borrower = Borrower.NONE;

  /**
   * @param totalBytes 0 if the file system reports no size
   * @param minFree empty to leave what the nodes may need
   */
  FreeSpace(LongSupplier totalBytes, LongSupplier usableBytes, OptionalLong minFree) {
    this.totalBytes = totalBytes;
    this.usableBytes = usableBytes;
    this.minFree = minFree;
  }

  static FreeSpace of(Path folder, OptionalLong minFree) {
    // Unlike a FileStore, a File needs no table of mounts, which a chroot may lack.
    File disk = folder.toFile();
    return new FreeSpace(disk::getTotalSpace, disk::getUsableSpace, minFree);
  }

  /** Each node needs the space below which it reports {@code disk_nearly_full} by default. */
  void onCluster(int nodes, long storeBytes) {
    nodesBytes = nodes * DiskSpace.peakBytes(LogSettings.DEFAULT, storeBytes);
  }

  /** The space that the backup leaves free. */
  long reserveBytes() {
    long wantedBytes = minFree.orElse(Math.min(nodesBytes, totalBytes.getAsLong() / 2));
    return Math.max(wantedBytes, minReserveBytes());
  }

  /** On a disk that is full to the last byte, no base could replace the folder's writes. */
  private long minReserveBytes() {
    return MARGINS_PER_MIN_RESERVE * marginBytes();
  }

  /** The free space beyond the reserve; negative if less than the reserve is free. */
  long spareBytes() {
    if (totalBytes.getAsLong() == 0) {
      return Long.MAX_VALUE / 2;
    }
    return usableBytes.getAsLong() - reserveBytes();
  }

  /** The space for the writes that arrive while a base is taken, or files are deleted. */
  long marginBytes() {
    return Math.min(MAX_MARGIN_BYTES, totalBytes.getAsLong() / MARGINS_PER_DISK);
  }

  /** Whether the next base, a quarter larger than this one, may soon not fit. */
  boolean isLow(long baseBytes) {
    return spareBytes() < baseBytes + baseBytes / 4 + 2 * marginBytes();
  }

  /** The writes borrow less than a base, so that they cannot take its space. */
  boolean allowsWrites() {
    return spareBytes() + (borrower == Borrower.BASE_AND_WRITES ? reserveBytes() / 4 : 0) > 0;
  }

  /** Unless it borrows, a base leaves a margin to the writes that arrive meanwhile. */
  boolean allowsBase(long bytes) {
    return spareBytes() + (borrower == Borrower.NONE ? -marginBytes() : reserveBytes() / 2) > bytes;
  }

  Borrower borrower() {
    return borrower;
  }

  void lendTo(Borrower next) {
    borrower = next;
  }

  /** The reserve, for a message. */
  String describeReserve() {
    return "the "
        + (reserveBytes() + MIB - 1) / MIB
        + " MiB that "
        + (minFree.isPresent() ? "stay free for --min-free" : "stay free for the nodes");
  }

  /** What an operator can do about a lack of space. */
  String remedy() {
    return reserveBytes() == minReserveBytes()
        ? "free some space"
        : "free some space, or lower --min-free if no node uses this disk";
  }
}
