package io.quorate.log.storage;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;

/**
 * Keeps data and secrets out of a Git repository in which a command happens to run. Only for
 * folders that Quorate has created: in one of the user's, the file would hide the user's own work.
 */
public final class GitIgnore {

  public static final String FILE = ".gitignore";

  private static final byte[] EVERYTHING = "*\n".getBytes(US_ASCII);

  private GitIgnore() {}

  /** Makes the folder ignore itself, unless its parent does so, or it has rules already. */
  public static void addTo(Path folder) throws IOException {
    if (ignoresEverything(folder.toRealPath().resolveSibling(FILE))) {
      return;
    }
    Path file = folder.resolve(FILE);
    try (FileChannel out =
        OwnerOnly.open(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE)) {
      Channels.newOutputStream(out).write(EVERYTHING);
      out.force(true);
    } catch (FileAlreadyExistsException hasRules) {
      return;
    }
    DirectoryOwner.adopt(file);
  }

  private static boolean ignoresEverything(Path file) {
    try {
      return Files.size(file) == EVERYTHING.length
          && Arrays.equals(Files.readAllBytes(file), EVERYTHING);
    } catch (IOException noRules) {
      return false;
    }
  }
}
