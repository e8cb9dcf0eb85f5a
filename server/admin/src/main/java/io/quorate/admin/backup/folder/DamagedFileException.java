package io.quorate.admin.backup.folder;

import io.quorate.log.storage.FileFailure;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/** A file of a backup is missing, damaged or unreadable. The message is one line that names it. */
public final class DamagedFileException extends Exception {

  private static final long serialVersionUID = 1;

  private enum Kind {
    DAMAGED,
    MISSING,
    /** The file exists, and may be intact. */
    UNREADABLE
  }

  private final Kind kind;

  /** For a message that already names the file. */
  DamagedFileException(String message) {
    this(message, Kind.DAMAGED);
  }

  private DamagedFileException(String message, Kind kind) {
    super(message);
    this.kind = kind;
  }

  static DamagedFileException at(Path file, long offset, String damage) {
    return new DamagedFileException(file + " is damaged at byte " + offset + ": " + damage);
  }

  static DamagedFileException missing(Path file) {
    return new DamagedFileException(file + " is missing", Kind.MISSING);
  }

  static DamagedFileException unreadable(Path file, IOException failure) {
    if (failure instanceof NoSuchFileException) {
      return missing(file);
    }
    if (failure instanceof EOFException) {
      return new DamagedFileException(file + " is damaged: it ends too early");
    }
    String reason = FileFailure.describe(failure);
    if (failure instanceof AccessDeniedException) {
      return new DamagedFileException(reason + " (run this as the file's owner)", Kind.UNREADABLE);
    }
    return new DamagedFileException(
        failure instanceof FileSystemException ? reason : file + " cannot be read: " + reason,
        Kind.UNREADABLE);
  }

  /** Whether the file does not exist. */
  public boolean isMissing() {
    return kind == Kind.MISSING;
  }

  /** Whether the system has refused or failed a read, which says nothing about the contents. */
  public boolean isUnreadable() {
    return kind == Kind.UNREADABLE;
  }

  public String line() {
    return String.valueOf(getMessage());
  }
}
