package io.quorate.log.offline;

import io.quorate.core.identity.ClusterIdentity;
import io.quorate.log.directory.ClusterFile;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.directory.LogSeal;
import io.quorate.log.migration.LocalizedNames;
import io.quorate.log.migration.LogsByStart;
import io.quorate.log.recovery.LatestRevisionFinder;
import io.quorate.log.recovery.Recovery;
import io.quorate.log.recovery.RecoverySummary;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryIdentity;
import io.quorate.log.storage.FileSystemStorage;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.Storage;
import io.quorate.log.storage.StoredFiles;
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
   * @param valid whether a node could use the data
   * @param text one line: a summary of the data, or what is wrong and where
   */
  public record Finding(boolean valid, String text) {}

  /**
   * Reads and checks a complete data directory or snapshot file. The result is meaningless if a
   * node writes to the directory meanwhile.
   *
   * @throws IOException if the path cannot be read
   */
  public static Finding of(Path path) throws IOException {
    try {
      return new Finding(
          true, Files.isDirectory(path) ? directory(FileSystemStorage.of(path)) : snapshot(path));
    } catch (CorruptionException | RefusedException error) {
      return new Finding(false, path + ": " + error.getMessage());
    }
  }

  private static String snapshot(Path path) throws CorruptionException, IOException {
    try (FileChannel in = FileChannel.open(path)) {
      SnapshotFile.Summary summary =
          SnapshotFile.read(String.valueOf(path.getFileName()), in, Snapshots.VERIFY_ONLY);
      SnapshotFile.Head head = summary.head();
      return String.format(
          Locale.ROOT,
          "%s: a snapshot: incarnation %016x, floor %d, epoch %d, version %d, %d entries, %d bytes",
          path,
          head.incarnation(),
          head.minWriteQuorum(),
          head.state().epochState().leadership().epoch(),
          head.state().lastVersion(),
          summary.entries(),
          summary.bytes());
    }
  }

  /** Checks a data directory on any storage. */
  public static String directory(Storage storage)
      throws CorruptionException, RefusedException, IOException {
    DirectoryIdentity identity = DataDirectory.identity(storage);
    if (identity == null) {
      throw new RefusedException("not a data directory");
    }
    long sealed = LogSeal.read(storage, identity.incarnation());
    List<String> logs = new ArrayList<>();
    for (LocalizedNames.LogView log : LocalizedNames.logs(storage)) {
      LogsByStart starts = LogsByStart.of(log, identity.incarnation());
      boolean alone = starts.earlier().isEmpty() && starts.broken().isEmpty();
      logs.add(
          log(starts.newest(), identity, sealed) + (alone ? "" : ", and files of earlier starts"));
    }
    ClusterIdentity cluster = ClusterFile.read(storage);
    return String.join("; also, with localized digits in its file names, ", logs)
        + (cluster.isBinding() ? ", cluster " + cluster.hex() : ", no cluster ID yet");
  }

  private static String log(StoredFiles log, DirectoryIdentity identity, long sealed)
      throws CorruptionException, IOException {
    LatestRevisionFinder newest = new LatestRevisionFinder();
    RecoverySummary found =
        RecoverySummary.of(new Recovery(log, identity.incarnation(), newest).run(sealed));
    String torn =
        found.droppedBytes() == 0
            ? "a clean end"
            : String.format(
                Locale.ROOT,
                "a torn end of %d bytes at %s, which the next start truncates",
                found.droppedBytes(),
                found.droppedFrom());
    return String.format(
        Locale.ROOT,
        ("%s: a data directory: incarnation %016x, floor %d, epoch %d, version %d,"
            + " snapshot of %d entries, then %d records, log of %d bytes, %s"),
        log.name(),
        identity.incarnation(),
        identity.minWriteQuorum(),
        newest.epoch(),
        newest.version(),
        found.entries(),
        found.records(),
        found.position(),
        torn);
  }
}
