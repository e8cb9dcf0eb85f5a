package io.quorate.admin.init;

import static java.nio.file.StandardOpenOption.CREATE_NEW;
import static java.nio.file.StandardOpenOption.SYNC;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.OwnerOnly;
import io.quorate.log.storage.SavedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;

/** Saves files atomically and durably, with permissions that do not depend on the umask. */
final class OutputFiles {

  private OutputFiles() {}

  static void createPrivateDirectory(Path directory) throws IOException {
    FileSystemStorage.createDirectory(directory).close();
  }

  static void createPublicDirectory(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      createPrivateDirectory(directory);
      permit(directory, "rwxr-xr-x");
    }
  }

  static void saveSecret(Path file, String text) throws IOException {
    save(file, text, "rw-------");
  }

  /** For a file that a node reads as another user. */
  static void savePublic(Path file, String text) throws IOException {
    save(file, text, "rw-r--r--");
  }

  private static void save(Path file, String text, String permissions) throws IOException {
    Path unfinished = file.resolveSibling(file.getFileName() + ".new");
    Files.deleteIfExists(unfinished);
    OwnerOnly.open(unfinished, CREATE_NEW, WRITE).close();
    permit(unfinished, permissions);
    Files.writeString(unfinished, text, WRITE, SYNC);
    Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
    SavedFile.fsync(file);
  }

  private static void permit(Path path, String permissions) throws IOException {
    PosixFileAttributeView view = Files.getFileAttributeView(path, PosixFileAttributeView.class);
    if (view != null) {
      view.setPermissions(PosixFilePermissions.fromString(permissions));
    }
  }
}
