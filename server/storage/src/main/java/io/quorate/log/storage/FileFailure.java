package io.quorate.log.storage;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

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

  /** Why this user cannot read a file or a directory, in one line; null if the user can. */
  public static @Nullable String whyUnreadable(Path path) {
    try {
      path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
      if (Files.isDirectory(path)) {
        path.getFileSystem().provider().checkAccess(path, AccessMode.EXECUTE);
      }
      return null;
    } catch (NoSuchFileException missing) {
      return path + " does not exist";
    } catch (IOException failed) {
      return describe(failed);
    }
  }

  /** Whether the disk is full, or the user's quota is used up. */
  public static boolean isNoSpace(IOException failure) {
    if (!(failure instanceof NoSpaceException) && failure.getCause() instanceof IOException cause) {
      return isNoSpace(cause);
    }
    String reason =
        failure instanceof FileSystemException named ? named.getReason() : failure.getMessage();
    return failure instanceof NoSpaceException
        || (reason != null && NoSpaceDetector.matches(reason));
  }
}
