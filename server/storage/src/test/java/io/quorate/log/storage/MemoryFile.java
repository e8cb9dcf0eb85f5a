package io.quorate.log.storage;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Random;
import java.util.TreeSet;

/** One file of a {@link MemoryStorage}, with the bytes that can be read and those on the disk. */
final class MemoryFile {

  static final int SECTOR_BYTES = 512;

  private byte[] bytes;
  private int size;
  private byte[] durable;

  /** Numbers of the sectors that are marked dirty. */
  private final TreeSet<Integer> dirty = new TreeSet<>();

  private boolean sizeIsDurable = true;
  private long changed;

  /** Bytes that writes beyond the end have skipped. */
  private int holeBytes;

  MemoryFile(byte[] bytes) {
    this.bytes = bytes.clone();
    this.size = bytes.length;
    this.durable = bytes.clone();
  }

  void markSizeUnsynced() {
    sizeIsDurable = false;
  }

  void changed(long time) {
    changed = time;
  }

  long changed() {
    return changed;
  }

  int size() {
    return size;
  }

  int allocatedBytes() {
    return Math.max(0, size - holeBytes);
  }

  void truncate(int newSize) {
    if (newSize < size) {
      Arrays.fill(bytes, newSize, size, (byte) 0);
      size = newSize;
      holeBytes = 0;
    }
  }

  byte[] copy() {
    return Arrays.copyOf(bytes, size);
  }

  int read(ByteBuffer into, long offset) {
    int length = (int) Math.max(0, Math.min(into.remaining(), size - offset));
    into.put(bytes, (int) Math.min(offset, size), length);
    return length;
  }

  void write(ByteBuffer from, long offset) {
    int length = from.remaining();
    int end = (int) offset + length;
    if (end > bytes.length) {
      bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
    }
    from.get(bytes, (int) offset, length);
    if (end > size) {
      holeBytes += Math.max(0, (int) offset - size);
      size = end;
      sizeIsDurable = false;
    }
    for (int sector = (int) offset / SECTOR_BYTES; sector * SECTOR_BYTES < end; sector++) {
      dirty.add(sector);
    }
  }

  void fsync() {
    durable = Arrays.copyOf(durable, size);
    for (int sector : dirty) {
      keep(sector, SECTOR_BYTES);
    }
    dirty.clear();
    sizeIsDurable = true;
  }

  /** Simulates a failed fsync: only some of the bytes reach the disk, but all are marked clean. */
  void loseUnsynced(Random random) {
    writeSome(random);
    dirty.clear();
    sizeIsDurable = true;
  }

  void crash(Random random) {
    writeSome(random);
    dirty.clear();
    bytes = durable.clone();
    size = durable.length;
    sizeIsDurable = true;
  }

  private void writeSome(Random random) {
    if (!sizeIsDurable) {
      int more = size - durable.length;
      durable = Arrays.copyOf(durable, durable.length + (more > 0 ? random.nextInt(more + 1) : 0));
    }
    for (int sector : dirty) {
      switch (random.nextInt(4)) {
        case 0 -> keep(sector, SECTOR_BYTES);
        case 1 -> keep(sector, random.nextInt(SECTOR_BYTES));
        default -> {}
      }
    }
  }

  private void keep(int sector, int length) {
    int from = sector * SECTOR_BYTES;
    int to = Math.min(Math.min(from + length, size), durable.length);
    if (to > from) {
      System.arraycopy(bytes, from, durable, from, to - from);
    }
  }
}
