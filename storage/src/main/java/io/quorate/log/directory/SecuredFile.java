package io.quorate.log.directory;

import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code secured} of a data directory, which a node with AUTH_FILE writes. It contains one
 * {@link Policy} as a word of ASCII. Earlier releases ignore it.
 */
public final class SecuredFile {

  /** What a node without AUTH_FILE does with data that was secured. */
  public enum Policy {
    WARN,
    REFUSE,
    /** Also replaces the stored policy, so that the data no longer counts as secured. */
    ALLOW;

    public static Optional<Policy> parse(String word) {
      String name = word.strip().toUpperCase(Locale.ROOT);
      return Arrays.stream(values()).filter(policy -> policy.name().equals(name)).findFirst();
    }
  }

  private static final Logger LOG = LoggerFactory.getLogger(SecuredFile.class);

  private static final String FILE = "secured";
  private static final int MAX_BYTES = 16;

  private SecuredFile() {}

  /**
   * Marks the data of a secured node, or applies the policy to a node that is no longer secured.
   *
   * @param secured whether this node has AUTH_FILE
   * @param configured takes precedence over the stored policy
   */
  public static void check(DataDirectory directory, boolean secured, Optional<Policy> configured)
      throws RefusedException, IOException {
    Policy stored = read(directory);
    Policy policy = configured.orElse(stored);
    if (secured) {
      store(directory, stored, policy == Policy.REFUSE ? Policy.REFUSE : Policy.WARN);
      return;
    }
    if (stored == Policy.ALLOW || policy == Policy.ALLOW) {
      store(directory, stored, Policy.ALLOW);
      return;
    }
    String problem =
        directory.name()
            + " has the data of a secured cluster, but without AUTH_FILE anyone can read and change it;"
            + " restore the security settings, or set UNSECURED_START=allow (with Helm: security.allowUnsecured=true)";
    if (policy == Policy.REFUSE) {
      throw new RefusedException(problem);
    }
    LOG.warn("DATA_DIR: {}", problem);
  }

  private static Policy read(DataDirectory directory) throws IOException {
    if (!directory.storage().list().contains(FILE)) {
      return Policy.ALLOW;
    }
    var text = StandardCharsets.US_ASCII.decode(directory.storage().read(FILE, MAX_BYTES));
    return Policy.parse(text.toString()).orElse(Policy.WARN);
  }

  /** A node starts on a full disk, too. */
  private static void store(DataDirectory directory, Policy stored, Policy policy) {
    if (policy == stored) {
      return;
    }
    try {
      directory.store(
          FILE, StandardCharsets.US_ASCII.encode(policy.name().toLowerCase(Locale.ROOT)));
    } catch (IOException failed) {
      LOG.warn(
          "cannot store in {} whether its data is secured: {}",
          directory.name(),
          FileFailure.describe(failed));
    }
  }
}
