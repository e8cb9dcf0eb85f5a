package io.quorate.log;

/**
 * The segment that the log is writing to.
 *
 * @param sizeBytes size of the file
 * @param place offset of the next group
 */
record Current(long number, StorageFile file, long sizeBytes, long place) {

  /** How many more bytes fit, group headers included. */
  long roomBytes() {
    return sizeBytes - place;
  }

  Current after(long groupBytes) {
    return new Current(number, file, sizeBytes, place + groupBytes);
  }
}
