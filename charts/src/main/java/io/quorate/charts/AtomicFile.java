package io.quorate.charts;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files atomically and durably. */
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
    createDirectories(directory);
    Path unfinished = directory.resolve(target.getFileName() + ".unfinished");
    try {
      Files.write(unfinished, content);
      fsync(unfinished);
      Files.move(unfinished, target, StandardCopyOption.ATOMIC_MOVE);
      fsyncDirectory(directory);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** Writes text in UTF-8. */
  public static void write(Path target, String text) throws IOException {
    write(target, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Creates a directory and its missing parents, and makes their names durable. */
  public static void createDirectories(Path directory) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      Files.createDirectories(directory);
      fsyncDirectory(parent);
    }
  }

  /** Makes a file's content durable, but not its name. */
  public static void fsync(Path file) throws IOException {
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
    }
  }

  /** Windows cannot open a directory, nor can a user who may not read it. */
  private static void fsyncDirectory(Path directory) throws IOException {
    if (File.separatorChar != '\\' && Files.isReadable(directory)) {
      try (FileChannel channel = FileChannel.open(directory)) {
        channel.force(true);
      }
    }
  }
}
