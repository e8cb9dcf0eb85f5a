package io.quorate.log;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Forces the names in a directory to the disk, where the system supports it. */
final class DirectoryFsync {

  /** Windows cannot open a directory, and so cannot force one. */
  private static final boolean OPENS_DIRECTORIES = File.separatorChar != '\\';

  private DirectoryFsync() {}

  static void of(Path directory) throws IOException {
    of(directory, OPENS_DIRECTORIES);
  }

  static void of(Path directory, boolean opensDirectories) throws IOException {
    if (!opensDirectories && Files.isDirectory(directory)) {
      return;
    }
    try (FileChannel names = FileChannel.open(directory, StandardOpenOption.READ)) {
      names.force(true);
    }
  }
}
