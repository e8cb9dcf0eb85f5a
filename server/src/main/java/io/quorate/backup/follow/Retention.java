package io.quorate.backup.follow;

import io.quorate.backup.folder.BaseFile;
import io.quorate.backup.folder.Catalog;
import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.folder.FileNames;
import io.quorate.backup.folder.RecordedRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a folder needs a new base, and deletes the files that no recent moment needs.
 *
 * @param keep for how long every moment stays available
 */
record Retention(Duration keep) {

  private static final Duration MAX_BASE_INTERVAL = Duration.ofDays(1);

  /** So files outlast {@link #keep} by about a quarter at most. */
  private static final int BASES_PER_KEEP = 4;

  /** The writes after a base may be this many times its size, which bounds a restore's time. */
  private static final int WRITES_PER_BASE = 4;

  private static final long MIN_WRITE_BYTES = 256L << 20;

  Duration baseInterval() {
    Duration share = keep.dividedBy(BASES_PER_KEEP);
    return share.compareTo(MAX_BASE_INTERVAL) < 0 ? share : MAX_BASE_INTERVAL;
  }

  boolean needsBase(RecordedRun run, long nowMillis) {
    if (run.bases().isEmpty()) {
      return true;
    }
    BaseFile newest = run.bases().get(run.bases().size() - 1);
    long writeBytes = run.bytesBetween(newest.version(), Long.MAX_VALUE);
    return Math.abs(nowMillis - newest.millis()) >= baseInterval().toMillis()
        || writeBytes > Math.max(MIN_WRITE_BYTES, WRITES_PER_BASE * newest.base().bytes());
  }

  /** The oldest base that a recent moment needs, or else the newest; null if there is none. */
  @Nullable BaseFile oldestNeeded(Catalog catalog, long nowMillis) {
    BaseFile newest = null;
    for (RecordedRun run : catalog.runs()) {
      List<BaseFile> bases = run.bases();
      for (int i = 0; i < bases.size(); i++) {
        newest = bases.get(i);
        long neededUntil =
            i + 1 < bases.size() ? bases.get(i + 1).millis() : run.lastMark().receivedMillis();
        if (neededUntil >= nowMillis - keep.toMillis()) {
          return newest;
        }
      }
    }
    return newest;
  }

  /**
   * Deletes the files that this base replaces, unless the base is damaged.
   *
   * @param limit files with this number or a higher one stay
   * @return false if the base is damaged
   */
  static boolean deleteBefore(Catalog catalog, BaseFile kept, long limit, Reporter reporter)
      throws IOException {
    long firstKept = Math.min(limit, kept.base().firstFile());
    List<Path> expired =
        FileNames.list(catalog.folder()).stream()
            .filter(file -> FileNames.number(file) < firstKept)
            .toList();
    if (expired.isEmpty()) {
      return true;
    }
    try {
      kept.verify(bytes -> {});
    } catch (DamagedFileException damaged) {
      reporter.warn(Reporter.Topic.DAMAGE, damaged.line() + "; the files before it are kept");
      return false;
    }
    for (Path file : expired) {
      Files.deleteIfExists(file);
    }
    reporter.expired(expired.size());
    return true;
  }
}
