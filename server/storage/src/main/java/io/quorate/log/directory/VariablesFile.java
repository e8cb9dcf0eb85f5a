package io.quorate.log.directory;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * The file {@code variables} of a data directory: the configured settings that this node last gave
 * its cluster, as lines of ASCII text. The last ends in the checksum of all, as in {@link
 * ClusterFile}.
 */
public final class VariablesFile {
  private static final String FILE = "variables";
  private static final int MAX_BYTES = 256;

  private final DataDirectory directory;

  public VariablesFile(DataDirectory directory) {
    this.directory = directory;
  }

  /** The stored lines; none if the file is missing or damaged. */
  public List<String> read() throws IOException {
    if (!directory.storage().list().contains(FILE)) {
      return List.of();
    }
    ByteBuffer bytes = directory.storage().read(FILE, MAX_BYTES);
    String stored = StandardCharsets.US_ASCII.decode(bytes).toString();
    String text = stored.substring(0, Math.max(0, stored.lastIndexOf(' ')));
    return stored.equals(ClusterFile.withChecksum(text)) ? text.lines().toList() : List.of();
  }

  /** Has no effect once the directory is closed. */
  public void write(List<String> lines) throws IOException {
    directory.store(
        FILE, StandardCharsets.US_ASCII.encode(ClusterFile.withChecksum(String.join("\n", lines))));
  }
}
