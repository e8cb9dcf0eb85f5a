package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileHeader;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WritesFile;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Decides when a folder needs a new base, and which files no recent moment needs.
 *
 * <p>A file's age is the time for which the backup has recorded since. By the wall clock, one start
 * with a clock that is ahead would expire the whole folder, and its own files would stay until that
 * time has come.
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

  /** A file that spans more has a step of the clock inside, as release 1.5 wrote them. */
  private static final Duration MAX_FILE_SPAN = FolderWriter.FILE_TIME.plusMinutes(1);

  Duration baseInterval() {
    Duration share = keep.dividedBy(BASES_PER_KEEP);
    return share.compareTo(MAX_BASE_INTERVAL) < 0 ? share : MAX_BASE_INTERVAL;
  }

  /** The wall clock suffices here, because a base that is taken too early does no harm. */
  boolean needsBase(RecordedRun run, long nowMillis) {
    if (run.bases().isEmpty()) {
      return true;
    }
    BaseFile newest = run.bases().get(run.bases().size() - 1);
    if (lastAnnouncedBase(run, Long.MAX_VALUE) > FileNames.number(newest.path())) {
      return true; // a later base is unusable
    }
    long writeBytes = run.bytesBetween(newest.version(), Long.MAX_VALUE);
    return Math.abs(nowMillis - newest.millis()) >= baseInterval().toMillis()
        || writeBytes > Math.max(MIN_WRITE_BYTES, WRITES_PER_BASE * newest.base().bytes());
  }

  /** The bases before which all moments have expired, newest first. */
  List<BaseFile> basesAfterExpiredMoments(Catalog catalog) {
    Map<Long, Long> ages = agesOfFiles(catalog);
    List<BaseFile> found = new ArrayList<>();
    for (RecordedRun run : catalog.runs()) {
      for (BaseFile base : run.bases()) {
        long number = FileNames.number(base.path());
        // Before its first base a run has no moments, so the earlier ones end where it begins.
        long end =
            lastAnnouncedBase(run, number) == 0 ? run.files().get(0).header().number() : number;
        if (Objects.requireNonNull(ages.get(end)) > keep.toMillis()) {
          found.add(0, base);
        }
      }
    }
    return found;
  }

  /** The number of the run's last base before a number, usable or not; 0 if there is none. */
  private static long lastAnnouncedBase(RecordedRun run, long before) {
    return run.files().stream()
        .map(WritesFile::header)
        .filter(header -> header.base() != null && header.number() < before)
        .mapToLong(FileHeader::number)
        .max()
        .orElse(0);
  }

  /** For each file's number, how many milliseconds were recorded since that file began. */
  private static Map<Long, Long> agesOfFiles(Catalog catalog) {
    Map<Long, Long> ages = new HashMap<>();
    long ageMillis = 0;
    for (int r = catalog.runs().size() - 1; r >= 0; r--) {
      RecordedRun run = catalog.runs().get(r);
      long endMillis = run.lastMark().receivedMillis();
      for (int f = run.files().size() - 1; f >= 0; f--) {
        FileHeader header = run.files().get(f).header();
        long spanMillis = endMillis - header.mark().receivedMillis();
        if (spanMillis > 0 && spanMillis <= MAX_FILE_SPAN.toMillis()) {
          ageMillis += spanMillis;
        }
        ages.put(header.number(), ageMillis);
        endMillis = header.previous().markMillis();
      }
    }
    return ages;
  }
}
