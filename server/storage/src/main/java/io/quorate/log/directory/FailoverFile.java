package io.quorate.log.directory;

import io.quorate.log.storage.Storage;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * The cluster's failover mode: the file {@code failover} of a data directory, which contains {@code
 * automatic} or {@code manual}. A directory of release 0.1 has no such file, and its cluster uses
 * manual failover.
 */
public final class FailoverFile {

  static final String FILE = "failover";

  private static final String AUTOMATIC = "automatic";
  private static final String MANUAL = "manual";

  private FailoverFile() {}

  /** Whether failover is automatic; null if no mode is stored, or the file is damaged. */
  static @Nullable Boolean read(Storage storage) throws IOException {
    if (!storage.list().contains(FILE)) {
      return null;
    }
    ByteBuffer bytes = storage.read(FILE, AUTOMATIC.length() + 1);
    String mode = StandardCharsets.US_ASCII.decode(bytes).toString().strip();
    if (!mode.equals(AUTOMATIC) && !mode.equals(MANUAL)) {
      return null;
    }
    return mode.equals(AUTOMATIC);
  }

  public static void write(Storage storage, boolean automatic) throws IOException {
    DataDirectory.replace(
        storage, FILE, StandardCharsets.US_ASCII.encode(automatic ? AUTOMATIC : MANUAL));
  }
}
