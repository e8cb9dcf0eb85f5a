package io.quorate.command;

import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** Makes the names in a user's directory durable, as far as its file system allows that. */
final class DirectoryEntries {

  /** The messages of EINVAL, ENOTSUP and ENOSYS. */
  private static final Set<String> UNSUPPORTED =
      Set.of("Invalid argument", "Operation not supported", "Function not implemented");

  private DirectoryEntries() {}

  /** Does nothing on a file system without an fsync for directories, such as a network share. */
  static void fsync(Path directory) throws IOException {
    // Windows cannot open a directory, nor can a user who may not read it.
    if (File.separatorChar == '\\' || !Files.isReadable(directory)) {
      return;
    }
    try (FileChannel channel = FileChannel.open(directory)) {
      channel.force(true);
    } catch (IOException failed) {
      if (!isUnsupported(failed)) {
        throw failed;
      }
    }
  }

  /** Whether a failure means that the file system has no fsync for directories. */
  static boolean isUnsupported(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    return UNSUPPORTED.contains(message) || message.equals(localizedInvalidArgument());
  }

  /** The JDK has only the system's localized message. Linux returns EINVAL for this device. */
  private static String localizedInvalidArgument() {
    try (FileChannel device = FileChannel.open(Path.of("/dev/null"))) {
      device.force(true);
      return "";
    } catch (IOException invalid) {
      return String.valueOf(invalid.getMessage());
    }
  }
}
