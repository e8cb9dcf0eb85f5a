package io.quorate.log.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes a command's output durable before the command reports it as saved. */
public final class SavedFile {

  private SavedFile() {}

  /** Fsyncs a file and its directory, following links. Does nothing for a pipe or a device. */
  public static void fsync(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
      channel.force(true);
      fsyncParent(file);
    }
  }

  /** Fsyncs the directory that holds a file or a directory, following links. */
  public static void fsyncParent(Path path) throws IOException {
    Path directory = path.toRealPath().getParent();
    // Only a user who may read a directory can fsync it.
    if (directory != null && Files.isReadable(directory)) {
      DirectoryFsync.fsync(directory);
    }
  }

  /** Fsyncs the file that standard output is redirected to, if this process can open it by name. */
  public static void fsyncStandardOutput() throws IOException {
    Path target;
    try {
      target = Path.of("/dev/stdout").toRealPath();
    } catch (IOException unnamed) {
      return;
    }
    if (target.startsWith("/dev/fd")) {
      return; // macOS and the BSDs do not reveal the name
    }
    if (Files.isWritable(target)) {
      fsync(target);
    }
  }
}
