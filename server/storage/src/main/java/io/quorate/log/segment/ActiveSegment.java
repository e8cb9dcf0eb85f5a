package io.quorate.log.segment;

import io.quorate.log.storage.StorageFile;

/**
 * The segment that the log is writing to.
 *
 * @param sizeBytes size of the file
 * @param offset offset of the next group
 */
public record ActiveSegment(long number, StorageFile file, long sizeBytes, long offset) {

  /** How many more bytes fit, group headers included. */
  public long freeBytes() {
    return sizeBytes - offset;
  }

  public ActiveSegment after(long groupBytes) {
    return new ActiveSegment(number, file, sizeBytes, offset + groupBytes);
  }
}
