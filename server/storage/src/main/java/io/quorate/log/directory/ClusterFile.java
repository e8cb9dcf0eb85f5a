package io.quorate.log.directory;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.quorate.core.identity.ClusterHeader;
import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.storage.Checksum;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * The file {@code cluster} of a data directory: one ASCII line with the identity as {@link
 * ClusterHeader} writes it, a space, and the CRC32C of that text in eight hexadecimal digits.
 */
public final class ClusterFile {

  static final String FILE = "cluster";

  private static final int MAX_BYTES = 1 << 10;

  private ClusterFile() {}

  /** Reads the identity; {@link ClusterIdentity#NONE} if there is no file. */
  public static ClusterIdentity read(StoredFiles storage) throws CorruptionException, IOException {
    if (!storage.list().contains(FILE)) {
      return ClusterIdentity.NONE;
    }
    String line = readLine(storage);
    String text = line.split(" ", 2)[0];
    return ClusterHeader.parse(text)
        .filter(any -> line.equals(withChecksum(text)))
        .orElseThrow(() -> new CorruptionException(FILE, 0, "the checksum does not match"))
        .identity();
  }

  /** Returns a test for whether a damaged file still has an identity's ID, or else its checksum. */
  public static Predicate<ClusterIdentity> matchingRemains(StoredFiles storage) throws IOException {
    String line = readLine(storage);
    return identity -> {
      String intact = withChecksum(ClusterHeader.of(identity).text());
      return line.startsWith(identity.hex())
          || line.endsWith(intact.substring(intact.indexOf(' ')));
    };
  }

  private static String readLine(StoredFiles storage) throws IOException {
    return US_ASCII.decode(storage.read(FILE, MAX_BYTES)).toString();
  }

  static void write(Storage storage, ClusterIdentity identity) throws IOException {
    DataDirectory.replace(
        storage, FILE, US_ASCII.encode(withChecksum(ClusterHeader.of(identity).text())));
  }

  static String withChecksum(String text) {
    ByteBuffer bytes = US_ASCII.encode(text);
    return String.format(Locale.ROOT, "%s %08x\n", text, Checksum.of(bytes, 0, bytes.limit()));
  }
}
