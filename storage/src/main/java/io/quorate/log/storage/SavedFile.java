package io.quorate.log.storage;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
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
      fsync(channel, file, /* metadata= */ true);
      fsyncParent(file);
    }
  }

  /** Fsyncs an open file. A failure names the file and the fsync, which the system's does not. */
  public static void fsync(FileChannel channel, Path file, boolean metadata) throws IOException {
    try {
      channel.force(metadata);
    } catch (IOException failed) {
      throw cannotFsync(file, failed);
    }
  }

  /**
   * Fsyncs the directory that holds a file or a directory, following links. Does nothing on a file
   * system that has no fsync for directories, such as some network shares.
   */
  public static void fsyncParent(Path path) throws IOException {
    Path directory = path.toRealPath().getParent();
    // Only a user who may read a directory can fsync it.
    if (directory == null || !Files.isReadable(directory)) {
      return;
    }
    try {
      DirectoryFsync.fsync(directory);
    } catch (IOException failed) {
      if (!DirectoryFsync.isUnsupported(failed)) {
        throw cannotFsync(directory, failed);
      }
    }
  }

  private static IOException cannotFsync(Path path, IOException failure) {
    return new IOException("cannot fsync " + path + ": " + FileFailure.describe(failure), failure);
  }

  /** Gives an fsynced file its final name, and fsyncs that name. Never replaces a file. */
  public static void rename(Path unfinished, Path target) throws IOException {
    try {
      // With ATOMIC_MOVE, the system would replace the target.
      Files.move(unfinished, target);
    } catch (FileAlreadyExistsException exists) {
      throw new IOException("another program has created " + target + ", which stays", exists);
    }
    fsync(target);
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
