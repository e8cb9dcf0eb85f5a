package io.quorate.log.directory;

import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StoredFiles;
import io.quorate.log.storage.UnsecuredStart;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code secured} of a data directory, which a node with AUTH_FILE writes, and a restore
 * of its backup. It contains one {@link UnsecuredStart} as a word of ASCII. Every word but {@code
 * allow} marks the data as secured.
 */
public final class SecuredFile {

  public static final String FILE = "secured";

  private static final Logger LOG = LoggerFactory.getLogger(SecuredFile.class);

  private static final int MAX_BYTES = 16;

  private SecuredFile() {}

  /**
   * Marks the data of a secured node, or applies the policy to a node that is no longer secured.
   *
   * @param secured whether this node has AUTH_FILE
   * @return the mark that the data now has
   */
  public static UnsecuredStart check(
      DataDirectory directory, boolean secured, UnsecuredStart policy)
      throws RefusedException, IOException {
    UnsecuredStart stored = read(directory.storage());
    if (secured) {
      store(directory, stored, UnsecuredStart.REFUSE);
      return UnsecuredStart.REFUSE;
    }
    if (stored == UnsecuredStart.ALLOW || policy == UnsecuredStart.ALLOW) {
      store(directory, stored, UnsecuredStart.ALLOW);
      return UnsecuredStart.ALLOW;
    }
    String problem =
        directory.name()
            + " has the data of a secured cluster, but without AUTH_FILE anyone can read and change it;"
            + " restore the security settings, or set UNSECURED_START=allow (with Helm: security.allowUnsecured=true)";
    if (policy == UnsecuredStart.REFUSE) {
      throw new RefusedException(problem);
    }
    LOG.warn("DATA_DIR: {}", problem);
    return stored;
  }

  /** The mark of the data in a directory. */
  public static UnsecuredStart read(StoredFiles storage) throws IOException {
    if (!storage.list().contains(FILE)) {
      return UnsecuredStart.ALLOW;
    }
    var text = StandardCharsets.US_ASCII.decode(storage.read(FILE, MAX_BYTES));
    return UnsecuredStart.parse(text.toString()).orElse(UnsecuredStart.WARN);
  }

  /** Marks a directory that no node has open. */
  public static void write(Storage storage, UnsecuredStart mark) throws IOException {
    DataDirectory.replace(storage, FILE, encode(mark));
  }

  private static ByteBuffer encode(UnsecuredStart mark) {
    return StandardCharsets.US_ASCII.encode(mark.name().toLowerCase(Locale.ROOT));
  }

  /** A node starts on a full disk, too. */
  private static void store(DataDirectory directory, UnsecuredStart stored, UnsecuredStart policy) {
    if (policy == stored) {
      return;
    }
    try {
      directory.store(FILE, encode(policy));
    } catch (IOException failed) {
      LOG.warn(
          "cannot store in {} whether its data is secured: {}",
          directory.name(),
          FileFailure.describe(failed));
    }
  }
}
