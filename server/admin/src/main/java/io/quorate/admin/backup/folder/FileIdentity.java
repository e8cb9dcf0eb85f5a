package io.quorate.admin.backup.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The file that a name stood for when it was opened. An open file stays writable after a mount has
 * hidden it, or another program has deleted or replaced it, but nobody could read those writes.
 *
 * @param key the device and inode; null on a system without them
 */
public record FileIdentity(Path path, @Nullable Object key) {

  /** The caller must keep the file open, so that its inode is not reused. */
  public static FileIdentity of(Path path) throws IOException {
    return new FileIdentity(path, Files.readAttributes(path, BasicFileAttributes.class).fileKey());
  }

  /** Whether the name still stands for the same file. */
  public boolean isInPlace() throws IOException {
    try {
      return Objects.equals(key, of(path).key());
    } catch (NoSuchFileException gone) {
      return false;
    }
  }
}
