package io.quorate.admin.init;

import io.quorate.command.SavedFile;
import io.quorate.log.storage.GitIgnore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Creates folders for keys and tokens, which Git ignores. A folder that exists stays as it is. */
final class SecretFolders {

  private SecretFolders() {}

  /** Only the owner can enter the folder. */
  static void createPrivate(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      SavedFile.createPrivateDirectory(folder);
      GitIgnore.addTo(folder);
    }
  }

  /** A node that runs as another user can enter the folder. */
  static void createPublic(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      SavedFile.createPublicDirectory(folder);
      GitIgnore.addTo(folder);
    }
  }
}
