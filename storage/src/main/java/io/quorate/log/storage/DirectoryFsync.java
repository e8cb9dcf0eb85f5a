package io.quorate.log.storage;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Set;

/** Fsyncs a directory, where the operating system supports that. */
final class DirectoryFsync {

  /** Windows cannot open a directory, and so cannot fsync one. */
  private static final boolean OPENS_DIRECTORIES = File.separatorChar != '\\';

  /** The messages of EINVAL, ENOTSUP and ENOSYS. */
  private static final Set<String> UNSUPPORTED =
      Set.of("Invalid argument", "Operation not supported", "Function not implemented");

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

  /** Whether a failure means that the file system has no fsync for directories. */
  static boolean isUnsupported(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return UNSUPPORTED.contains(message) || message.equals(localizedInvalidArgument());
  }

  /** The JDK has only the system's localized message. Linux returns EINVAL for this device. */
  private static String localizedInvalidArgument() {
    try (FileChannel device = FileChannel.open(Path.of("/dev/null"), StandardOpenOption.READ)) {
      device.force(true);
      return "";
    } catch (IOException invalid) {
      return String.valueOf(invalid.getMessage());
    }
  }
}
