package io.quorate.log.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;

/** Explains to an operator why a file or a directory could not be used. */
public final class FileFailure {

  private FileFailure() {}

  /** Describes the failure in one line, without the exception's class name where possible. */
  public static String describe(IOException failure) {
    if (!(failure instanceof FileSystemException fileFailure)) {
      String message = failure.getMessage();
      return message == null || message.isBlank() ? failure.toString() : message;
    }
    String reason = fileFailure.getReason();
    if (fileFailure instanceof AccessDeniedException) {
      return "no permission for " + fileFailure.getFile();
    } else if (fileFailure instanceof FileAlreadyExistsException) {
      return fileFailure.getFile() + " is not a directory";
    } else if (fileFailure instanceof NoSuchFileException) {
      return "no such file or directory: " + fileFailure.getFile();
    }
    return fileFailure.getFile() + ": " + (reason == null ? failure.toString() : reason);
  }
}
