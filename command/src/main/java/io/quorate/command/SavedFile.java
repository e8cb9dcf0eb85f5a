package io.quorate.command;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Saves a command's output atomically, and makes it durable before the command reports it. */
public final class SavedFile {

  private SavedFile() {}

  /**
   * Replaces a file, so that a reader sees the old content or the new, never a part. Creates
   * missing directories above it. The umask decides on the permissions.
   */
  public static void write(Path file, byte[] content) throws IOException {
    replace(file, content, null);
  }

  /** Writes text in UTF-8. */
  public static void write(Path file, String text) throws IOException {
    write(file, text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes a file that no other user can read at any time. */
  public static void writeSecret(Path file, String text) throws IOException {
    replace(file, text.getBytes(StandardCharsets.UTF_8), "rw-------");
  }

  /** Writes a file that a node can read as another user, whatever the umask is. */
  public static void writePublic(Path file, String text) throws IOException {
    replace(file, text.getBytes(StandardCharsets.UTF_8), "rw-r--r--");
  }

  private static void replace(Path file, byte[] content, @Nullable String permissions)
      throws IOException {
    Path directory = file.toAbsolutePath().getParent();
    if (directory == null) {
      throw new IOException(file + " is not a file's name");
    }
    createDirectories(directory);
    Path unfinished = directory.resolve(file.getFileName() + ".unfinished");
    Files.deleteIfExists(unfinished);
    try {
      try (FileChannel channel =
          FileChannel.open(
              unfinished,
              Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE),
              atMost(file, permissions))) {
        permit(unfinished, permissions);
        Channels.newOutputStream(channel).write(content);
        fsync(channel, file, /* metadata= */ true);
      }
      Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
      fsyncParent(file);
    } finally {
      Files.deleteIfExists(unfinished);
    }
  }

  /** Creates a directory and its missing parents, and makes their names durable. */
  public static void createDirectories(Path directory) throws IOException {
    create(directory, null);
  }

  /** Creates a directory that only its owner can enter. One that exists keeps its permissions. */
  public static void createPrivateDirectory(Path directory) throws IOException {
    create(directory, "rwx------");
  }

  /** Creates a directory that all users can read. One that exists keeps its permissions. */
  public static void createPublicDirectory(Path directory) throws IOException {
    create(directory, "rwxr-xr-x");
  }

  private static void create(Path directory, @Nullable String permissions) throws IOException {
    Path parent = directory.toAbsolutePath().getParent();
    if (parent != null && !Files.isDirectory(directory)) {
      createDirectories(parent);
      Files.createDirectories(directory, atMost(directory, permissions));
      permit(directory, permissions);
      fsyncParent(directory);
    }
  }

  /** The attributes for a new file. The umask may take permissions away until {@link #permit}. */
  private static FileAttribute<?>[] atMost(Path path, @Nullable String permissions) {
    return permissions != null && hasPermissions(path)
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }

  private static void permit(Path path, @Nullable String permissions) throws IOException {
    if (permissions != null && hasPermissions(path)) {
      Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(permissions));
    }
  }

  private static boolean hasPermissions(Path path) {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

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
    if (directory == null) {
      return;
    }
    try {
      DirectoryEntries.fsync(directory);
    } catch (IOException failed) {
      throw cannotFsync(directory, failed);
    }
  }

  private static IOException cannotFsync(Path path, IOException failure) {
    return new IOException("cannot fsync " + path + ": " + failure.getMessage(), failure);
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
