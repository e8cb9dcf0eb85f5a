package io.quorate.log.storage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Fsyncs a directory, where the operating system supports that. */
final class DirectoryFsync {

  /** Windows cannot open a directory, and so cannot fsync one. */
  private static final boolean OPENS_DIRECTORIES = File.separatorChar != '\\';

  private DirectoryFsync() {}

  static void fsync(Path directory) throws IOException {
    fsync(directory, OPENS_DIRECTORIES);
  }

  static void fsync(Path directory, boolean opensDirectories) throws IOException {
    if (!opensDirectories && Files.isDirectory(directory)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
      channel.force(true);
    }
  }
}
