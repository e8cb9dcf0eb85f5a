package io.quorate.log.snapshot;

import io.quorate.core.data.Mutation;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.StorageFile;
import io.quorate.log.storage.StoredFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.ReadableByteChannel;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/** The snapshots of a data directory, named {@code snapshot-} and the log's position. */
public final class Snapshots {

  private static final String PREFIX = "snapshot-";
  private static final String DIGITS = "[0-9]{19}";

  /** A visitor that ignores everything, for only verifying a snapshot. */
  public static final SnapshotFile.Visitor VERIFY_ONLY =
      new SnapshotFile.Visitor() {
        @Override
        public void head(SnapshotFile.Head head) {}

        @Override
        public void entry(Mutation mutation) {}
      };

  private Snapshots() {}

  public static String name(long position) {
    return PREFIX + String.format(Locale.ROOT, "%019d", position);
  }

  public static boolean isName(String file) {
    return file.matches(PREFIX + DIGITS);
  }

  public static long position(String file) {
    return Long.parseLong(file, PREFIX.length(), file.length(), /* radix= */ 10);
  }

  /** Names of the snapshots, newest first. */
  public static List<String> list(StoredFiles files) throws IOException {
    return files.list().stream()
        .filter(Snapshots::isName)
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  /**
   * Reads and verifies a complete snapshot, which must have this incarnation and the position in
   * its name.
   */
  public static SnapshotFile.Summary read(
      StoredFiles files, String file, long incarnation, SnapshotFile.Visitor visitor)
      throws CorruptionException, IOException {
    try (StorageFile snapshot = files.openToRead(file)) {
      SnapshotFile.Summary summary = SnapshotFile.read(file, channel(snapshot), visitor);
      if (summary.head().incarnation() != incarnation) {
        throw new CorruptionException(file, 0, "a snapshot of another data directory");
      }
      if (isName(file) && !file.equals(name(summary.head().position()))) {
        throw new CorruptionException(
            file, 0, "the file name does not match the snapshot's position");
      }
      return summary;
    }
  }

  private static ReadableByteChannel channel(StorageFile file) {
    return new ReadableByteChannel() {
      private long offset;

      @Override
      public int read(ByteBuffer into) throws IOException {
        int bytes = into.hasRemaining() ? file.read(into, offset) : 0;
        offset += bytes;
        return bytes == 0 && into.hasRemaining() ? -1 : bytes;
      }

      @Override
      public boolean isOpen() {
        return true;
      }

      @Override
      public void close() {}
    };
  }
}
