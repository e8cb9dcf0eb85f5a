package io.quorate.admin.backup.folder;

import io.quorate.command.CommandException;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a backup folder holds, as the sizes and headers of its files and the last file of each run
 * show it. The folder may be in use, or be a copy that was made while it was.
 *
 * @param runs oldest first. A missing or damaged file divides a run in two
 * @param problems one line for each such file that has not expired
 * @param replacedBases one line for each missing or damaged base whose place other bases have taken
 * @param hasUnreadable whether a file could not be read, so that the folder may have more moments
 * @param lastNumber of the newest file of writes, intact or not; 0 if there is none
 * @param lastDamage why the last run cannot be continued; null if it can
 */
public record Catalog(
    Path folder,
    List<RecordedRun> runs,
    List<String> problems,
    List<String> replacedBases,
    boolean hasUnreadable,
    long lastNumber,
    @Nullable String lastDamage) {

  /**
   * Reads the folder.
   *
   * @throws CommandException if it cannot be listed, has a later format, or mixes two backups
   */
  public static Catalog read(Path folder) throws CommandException {
    try {
      return new Builder(folder, FileNames.list(folder)).build();
    } catch (IOException failed) {
      throw CommandException.failed(folder + " cannot be read: " + FileFailure.describe(failed));
    }
  }

  public @Nullable RecordedRun lastRun() {
    return runs.isEmpty() ? null : runs.get(runs.size() - 1);
  }

  /** The usable bases of all runs, oldest first. */
  public List<BaseFile> bases() {
    return runs.stream().flatMap(run -> run.bases().stream()).toList();
  }

  /** The size of the newest usable base; 0 if there is none. */
  public long newestBaseBytes() {
    List<BaseFile> bases = bases();
    return bases.isEmpty() ? 0 : bases.get(bases.size() - 1).base().bytes();
  }

  /** Files with lower numbers have expired. */
  public long keptFrom() {
    RecordedRun last = lastRun();
    return last == null ? 1 : last.lastFile().header().keptFrom();
  }

  private static final class Builder {

    /** A problem that matters as long as the file with this number has not expired. */
    private record Problem(long number, String line) {}

    private final Path folder;
    private final List<Path> listed;
    private final List<RecordedRun> runs = new ArrayList<>();
    private final List<Problem> problems = new ArrayList<>();

    private final List<Problem> missingBases = new ArrayList<>();

    /** The bases that exist, but are damaged. */
    private final List<Problem> damagedBases = new ArrayList<>();

    /** The files of the current run. */
    private final List<WritesFile> files = new ArrayList<>();

    /**
     * Why the current run, or else the next one, does not continue the one before it; null if it
     * does.
     */
    private @Nullable String gap;

    /** Of the last file of writes that was seen. */
    private long number;

    private boolean hasUnreadable;

    Builder(Path folder, List<Path> listed) {
      this.folder = folder;
      this.listed = listed;
    }

    Catalog build() throws CommandException {
      for (Path path : listed) {
        if (FileNames.hasWrites(path)) {
          add(path);
        }
      }
      if (!files.isEmpty()) {
        endRun(/* newest= */ true);
      }
      long keptFrom =
          new Catalog(folder, runs, List.of(), List.of(), hasUnreadable, number, gap).keptFrom();
      List<String> lines = new ArrayList<>();
      long oldest =
          listed.stream().filter(FileNames::hasWrites).mapToLong(FileNames::number).min().orElse(0);
      // Only the newest header tells what has expired. Without it, no absent file is known as lost.
      boolean knowsExpiry =
          !runs.isEmpty() && runs.get(runs.size() - 1).lastFile().header().number() == number;
      if (knowsExpiry && keptFrom < oldest) {
        lines.add(missing(keptFrom, oldest - 1));
      }
      problems.stream()
          .filter(each -> each.number() >= keptFrom)
          .map(Problem::line)
          .forEach(lines::add);
      List<String> replaced = new ArrayList<>();
      // An operator may have removed a damaged base, so a missing one counts as damaged.
      List<Problem> unusableBases = new ArrayList<>(damagedBases);
      missingBases.stream()
          .filter(base -> knowsExpiry && base.number() >= keptFrom)
          .forEach(unusableBases::add);
      for (Problem base : unusableBases) {
        if (base.number() < keptFrom || isBetweenUsableBases(base.number())) {
          replaced.add(base.line());
        } else {
          lines.add(base.line());
        }
      }
      return new Catalog(
          folder,
          List.copyOf(runs),
          List.copyOf(lines),
          List.copyOf(replaced),
          hasUnreadable,
          number,
          gap);
    }

    /** If so, the earlier base serves all moments of the base with this number. */
    private boolean isBetweenUsableBases(long base) {
      for (RecordedRun run : runs) {
        if (run.bases().stream().anyMatch(each -> FileNames.number(each.path()) < base)
            && run.bases().stream().anyMatch(each -> FileNames.number(each.path()) > base)) {
          return true;
        }
      }
      return false;
    }

    private void add(Path path) throws CommandException {
      long expected = number + 1;
      number = FileNames.number(path);
      if (expected > 1 && number > expected) {
        interrupt(number - 1, missing(expected, number - 1));
      }
      WritesFile file;
      try {
        file = WritesFile.open(path);
      } catch (DamagedFileException damaged) {
        hasUnreadable |= damaged.isUnreadable();
        interrupt(number, damaged.line());
        return;
      }
      if (!files.isEmpty()) {
        checkLink(files.get(files.size() - 1), file);
      }
      String recordedGap = file.header().previous().gap();
      if (!recordedGap.isEmpty()) {
        endRun(/* newest= */ false);
        gap = Objects.requireNonNullElse(gap, recordedGap);
      }
      files.add(file);
    }

    private void checkLink(WritesFile previous, WritesFile file) throws CommandException {
      FileHeader.Previous expected = file.header().previous();
      if (expected.gap().isEmpty()
          && previous.header().origin().run() != file.header().origin().run()) {
        // Nothing tells which of the two backups the user means.
        throw CommandException.failed(
            previous.path()
                + " and "
                + file.path()
                + " belong to different backups; copy each backup into a folder of its own");
      }
      if (previous.end() != expected.bytes()) {
        interrupt(
            number - 1,
            previous.path() + " has " + previous.end() + " bytes instead of " + expected.bytes());
      }
    }

    private String missing(long first, long last) {
      Path path = folder.resolve(FileNames.writes(first));
      return first == last
          ? path + " is missing"
          : path + " to " + FileNames.writes(last) + " are missing";
    }

    /** Ends the current run, because of a problem with the file that has this number. */
    private void interrupt(long damaged, String line) {
      endRun(/* newest= */ false);
      problems.add(new Problem(damaged, line));
      gap = line;
    }

    /** Only the newest file of a folder may end in a torn block. */
    private void endRun(boolean newest) {
      if (files.isEmpty()) {
        return;
      }
      WritesFile last = files.remove(files.size() - 1);
      Tail tail = Tail.of(last);
      files.add(last.endingAt(tail.offset()));
      runs.add(
          new RecordedRun(
              Objects.requireNonNullElse(gap, ""),
              List.copyOf(files),
              bases(),
              tail.position(),
              tail.mark()));
      files.clear();
      DamagedFileException damage = tail.damage();
      gap = damage == null || (newest && tail.torn()) ? null : damage.line();
      if (gap != null) {
        problems.add(new Problem(last.header().number(), gap));
      }
    }

    private List<BaseFile> bases() {
      List<BaseFile> bases = new ArrayList<>();
      for (WritesFile file : files) {
        FileHeader header = file.header();
        FileHeader.Base base = header.base();
        if (base == null) {
          continue;
        }
        Path path = folder.resolve(FileNames.base(header.number()));
        var announced = new BaseFile(path, base, header.mark().receivedMillis());
        if (isUsable(announced) && files.get(0).header().after().version() <= announced.version()) {
          bases.add(announced);
        }
      }
      return List.copyOf(bases);
    }

    private boolean isUsable(BaseFile base) {
      try {
        base.checkEnds();
        return true;
      } catch (DamagedFileException unusable) {
        var problem = new Problem(FileNames.number(base.path()), unusable.line());
        if (unusable.isMissing()) {
          missingBases.add(problem);
        } else if (unusable.isUnreadable()) {
          hasUnreadable = true;
          problems.add(problem);
        } else {
          damagedBases.add(problem);
        }
        return false;
      }
    }
  }
}
