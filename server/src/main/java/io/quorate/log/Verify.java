package io.quorate.log;

import io.quorate.core.identity.ClusterIdentity;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Checks data directories and snapshot files without changing them. */
public final class Verify {

  private Verify() {}

  /**
   * Result of a check.
   *
   * @param fine whether a node could use the data
   * @param text one line: a summary of the data, or what is wrong and where
   */
  public record Finding(boolean fine, String text) {}

  /**
   * Reads and checks a complete data directory or snapshot file. The result is meaningless if a node
   * writes to the directory meanwhile.
   *
   * @throws IOException if the path cannot be read
   */
  public static Finding of(Path path) throws IOException {
    try {
      return new Finding(
          true, Files.isDirectory(path) ? directory(RealStorage.of(path)) : snapshot(path));
    } catch (CorruptionException | RefusedException error) {
      return new Finding(false, path + ": " + error.getMessage());
    }
  }

  private static String snapshot(Path path) throws CorruptionException, IOException {
    try (FileChannel in = FileChannel.open(path)) {
      SnapshotFile.Summary summary =
          SnapshotFile.read(String.valueOf(path.getFileName()), in, Snapshots.NOBODY);
      SnapshotFile.Head head = summary.head();
      return String.format(
          Locale.ROOT,
          "%s: a snapshot: incarnation %016x, floor %d, epoch %d, version %d, %d entries, %d bytes",
          path,
          head.incarnation(),
          head.floor(),
          head.state().epochState().leadership().epoch(),
          head.state().lastVersion(),
          summary.entries(),
          summary.bytes());
    }
  }

  /** Checks a data directory on any storage. */
  static String directory(Storage storage)
      throws CorruptionException, RefusedException, IOException {
    DirectoryIdentity identity = DataDirectory.identity(storage);
    if (identity == null) {
      throw new RefusedException("not a data directory");
    }
    List<String> logs = new ArrayList<>();
    for (ForeignDigits.Named log : ForeignDigits.logs(storage)) {
      LogsByStart starts = LogsByStart.of(log, identity.incarnation());
      boolean alone = starts.earlier().isEmpty() && starts.broken().isEmpty();
      logs.add(log(starts.newest(), identity) + (alone ? "" : ", and files of earlier starts"));
    }
    ClusterIdentity cluster = ClusterFile.read(storage);
    return String.join("; also, with localized digits in its file names, ", logs)
        + (cluster.isBinding() ? ", cluster " + cluster.hex() : ", no cluster ID yet");
  }

  private static String log(StoredFiles log, DirectoryIdentity identity)
      throws CorruptionException, IOException {
    NewestSeen newest = new NewestSeen();
    Recovery.Found found = new Recovery(log, identity.incarnation(), newest).run();
    Recovery.Last last = found.last();
    String torn =
        last == null || last.droppedBytes() == 0
            ? "a clean end"
            : String.format(
                Locale.ROOT,
                "a torn end of %d bytes at %s, byte %d, which the next start truncates",
                last.droppedBytes(),
                SegmentFormat.name(last.number()),
                last.place());
    return String.format(
        Locale.ROOT,
        ("%s: a data directory: incarnation %016x, floor %d, epoch %d, version %d,"
            + " snapshot of %d entries, then %d records, log of %d bytes, %s"),
        log.name(),
        identity.incarnation(),
        identity.floor(),
        newest.epoch(),
        newest.version(),
        found.entries(),
        found.records(),
        found.position(),
        torn);
  }
}
