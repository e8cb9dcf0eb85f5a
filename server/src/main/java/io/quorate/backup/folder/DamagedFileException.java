package io.quorate.backup.folder;

import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file of a backup is missing, damaged or unreadable. The message is one line that names it. */
public final class DamagedFileException extends Exception {

  private static final long serialVersionUID = 1;

  private final boolean missing;

  /** For a message that already names the file. */
  DamagedFileException(String message) {
    this(message, false);
  }

  private DamagedFileException(String message, boolean missing) {
    super(message);
    this.missing = missing;
  }

  static DamagedFileException at(Path file, long offset, String damage) {
    return new DamagedFileException(file + " is damaged at byte " + offset + ": " + damage);
  }

  static DamagedFileException missing(Path file) {
    return new DamagedFileException(file + " is missing", /* missing= */ true);
  }

  static DamagedFileException unreadable(Path file, IOException failure) {
    if (failure instanceof NoSuchFileException) {
      return missing(file);
    }
    String reason = FileFailure.describe(failure);
    return new DamagedFileException(
        failure instanceof FileSystemException ? reason : file + " cannot be read: " + reason);
  }

  /** Whether the file does not exist. */
  public boolean isMissing() {
    return missing;
  }

  public String line() {
    return String.valueOf(getMessage());
  }
}
