package io.quorate.admin.backup.follow;

import io.quorate.admin.backup.folder.BaseFile;
import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WritesFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Deletes a folder's oldest files, once they have expired or the disk needs their space. Files go
 * only after the base that replaces them was read and found intact. One thread at a time.
 */
final class Cleaner {

  private final FolderLock lock;
  private final Retention retention;
  private final FreeSpace space;
  private final Reporter reporter;

  /** The bases in which a full read has found damage. They are not read again. */
  private final Set<BaseFile> damaged = new HashSet<>();

  Cleaner(FolderLock lock, Retention retention, FreeSpace space, Reporter reporter) {
    this.lock = lock;
    this.retention = retention;
    this.space = space;
    this.reporter = reporter;
  }

  /** Reads the whole base, and warns if it is unusable. */
  boolean isIntact(BaseFile base) {
    if (damaged.contains(base)) {
      return false;
    }
    try {
      base.verify(bytes -> {});
      return true;
    } catch (DamagedFileException unusable) {
      if (!unusable.isUnreadable()) {
        damaged.add(base);
      }
      reporter.warn(Reporter.Topic.DAMAGE, unusable.line() + "; the files before it are kept");
      return false;
    }
  }

  boolean isKnownDamaged(BaseFile base) {
    return damaged.contains(base);
  }

  /**
   * Files are deleted only after two headers have called them expired. So a copy that began before
   * the deletion does not expect them either.
   */
  void expire(Catalog catalog, FolderWriter writer) throws IOException {
    RecordedRun run = catalog.lastRun();
    BaseFile kept =
        retention.basesAfterExpiredMoments(catalog).stream()
            .filter(base -> !damaged.contains(base))
            .findFirst()
            .orElse(null);
    if (kept == null || run == null) {
      return;
    }
    writer.expireBefore(kept.base().firstFile());
    List<WritesFile> files = run.files();
    long announced = files.size() < 2 ? 0 : files.get(files.size() - 2).header().keptFrom();
    List<Path> expired = filesBefore(Math.min(announced, kept.base().firstFile()));
    if (!expired.isEmpty() && isIntact(kept)) {
      delete(expired);
      reporter.expired(expired.size());
    }
  }

  /**
   * Whether the backup could record with only a new base in its folder. If not, other files have
   * taken the space, and giving up the folder's moments would gain nothing.
   */
  boolean canMakeSpace(Catalog catalog) throws IOException {
    return space.spareBytes() + folderBytes() > catalog.newestBaseBytes();
  }

  /** Whether a new base would let more than its own size be deleted, and enough to matter. */
  boolean gainsFromBase(Catalog catalog) throws IOException {
    long baseBytes = catalog.newestBaseBytes();
    return folderBytes() - baseBytes > Math.max(baseBytes / 4, space.marginBytes() / 2);
  }

  /**
   * Gives up the moments before the oldest base that can replace any files.
   *
   * @param writer announces that first; null if the disk takes no header
   * @return false if there is no such base
   */
  boolean dropOldest(Catalog catalog, @Nullable FolderWriter writer) throws IOException {
    for (BaseFile base : catalog.bases()) {
      List<Path> dropped = filesBefore(base.base().firstFile());
      if (!dropped.isEmpty() && isIntact(base)) {
        if (writer != null) {
          writer.announceExpiry(base.base().firstFile());
        }
        delete(dropped);
        reporter.dropped(dropped.size(), base.base().revision(), base.millis());
        reporter.warn(
            Reporter.Topic.DROPPED,
            "the disk of "
                + lock.folder()
                + " has too little space for all of --keep and "
                + space.describeReserve()
                + ", so the backup gives up its oldest moments; "
                + space.remedy());
        return true;
      }
    }
    return false;
  }

  private List<Path> filesBefore(long number) throws IOException {
    return FileNames.list(lock.folder()).stream()
        .filter(file -> FileNames.number(file) < number)
        .toList();
  }

  private long folderBytes() throws IOException {
    return FileNames.list(lock.folder()).stream().mapToLong(file -> file.toFile().length()).sum();
  }

  private void delete(List<Path> files) throws IOException {
    for (Path file : files) {
      // Another folder in this place has files of the same names.
      lock.check();
      Files.deleteIfExists(file);
    }
  }
}
