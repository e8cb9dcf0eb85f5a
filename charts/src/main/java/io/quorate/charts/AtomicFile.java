package io.quorate.charts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/** Writes files atomically. */
public final class AtomicFile {
  private AtomicFile() {}

  /**
   * Writes the content to the target and replaces what was there. A reader sees the old content or
   * the new, never a part. Creates missing directories above it.
   */
  public static void write(Path target, byte[] content) throws IOException {
    Path directory = target.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException(target + " is not a file's name");
    }
    Files.createDirectories(directory);
    Path unfinished = directory.resolve(target.getFileName() + ".unfinished");
    try {
      Files.write(unfinished, content);
      Files.move(unfinished, target, StandardCopyOption.REPLACE_EXISTING);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }
}
