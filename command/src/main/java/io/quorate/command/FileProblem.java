package io.quorate.command;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/** Words for the failures whose cause Java gives only as the name of an exception. */
public final class FileProblem {
  private FileProblem() {}

  /** The file and the cause, in one line. */
  public static String describe(IOException failure) {
    String message = Objects.requireNonNullElse(failure.getMessage(), "an I/O error");
    if (failure instanceof AccessDeniedException denied) {
      return "no permission for " + denied.getFile();
    } else if (failure instanceof NoSuchFileException missing) {
      return missing.getFile() + " does not exist";
    } else if (failure instanceof FileAlreadyExistsException exists) {
      return exists.getFile() + " exists, and is not a directory";
    } else if (failure instanceof DirectoryNotEmptyException full) {
      return full.getFile() + " is a directory that is not empty";
    }
    return message;
  }
}
