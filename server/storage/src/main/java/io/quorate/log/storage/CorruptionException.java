package io.quorate.log.storage;

/**
 * A file is damaged in a way that truncation cannot repair. The message is one line with the file
 * name and the offset.
 */
public final class CorruptionException extends Exception {

  private static final long serialVersionUID = 1;

  private final long offset;

  /**
   * @param file name of the file in its directory
   * @param offset of the first damaged byte
   * @param damage the kind of damage
   */
  public CorruptionException(String file, long offset, String damage) {
    super(file + ", byte " + offset + ": " + damage);

    this.offset = offset;
  }

  public long offset() {
    return offset;
  }
}
