package io.quorate.log.migration;

import io.quorate.log.migration.LocalizedNames.LogView;
import io.quorate.log.recovery.LatestRevisionFinder;
import io.quorate.log.segment.GroupFormat;
import io.quorate.log.segment.SegmentFormat;
import io.quorate.log.segment.SegmentReader;
import io.quorate.log.snapshot.Snapshots;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.StorageFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Separates the files that several starts wrote with the same {@link LocalizedNames}. Each start
 * found no log and began with segment 1, overwriting files of earlier starts. So the
 * lowest-numbered segments belong to the last start, as far as their numbers and positions are
 * contiguous.
 *
 * @param newest the log of the last start
 * @param earlier logs and snapshots of earlier starts, newest first
 * @param broken segments of earlier starts that reach back neither to a snapshot nor to the
 *     beginning
 */
public record LogsByStart(LogView newest, List<LogView> earlier, List<LogView> broken) {

  /**
   * Contiguous segments.
   *
   * @param first position where they begin
   * @param end position after their last valid group
   * @param tornBytes number of bytes after that, up to the last that is not zero
   */
  private record Run(List<String> files, long first, long end, long tornBytes) {

    /**
     * Whether a segment that starts at the position continues this run, or did before the run was
     * damaged.
     */
    boolean isContinuedAt(long position) {
      return end <= position && position - end <= tornBytes;
    }

    boolean includes(long position) {
      return first <= position && position <= end;
    }
  }

  /**
   * Groups the files by start, without changing them. If the beginning of the last start's log is
   * missing, all files count as one log.
   */
  public static LogsByStart of(LogView log, long incarnation)
      throws CorruptionException, IOException {
    LogsByStart single = new LogsByStart(log, List.of(), List.of());
    List<Run> runs = log.localized() ? runs(log, incarnation) : List.of();
    if (runs.isEmpty()) {
      return single;
    }
    List<String> snapshots = newestFirst(log);
    List<LogView> complete = new ArrayList<>();
    List<LogView> broken = new ArrayList<>();
    for (Run run : runs) {
      List<String> files = new ArrayList<>(run.files());
      String snapshot = run.first() == 0 ? null : snapshot(run, snapshots);
      if (snapshot != null) {
        snapshots.remove(snapshot);
        files.add(snapshot);
      }
      if (run.first() == 0 || snapshot != null) {
        complete.add(log.only(files));
      } else if (complete.isEmpty()) {
        return single;
      } else {
        broken.add(log.only(files));
      }
    }
    List<LogView> earlier = new ArrayList<>(complete.subList(1, complete.size()));
    snapshots.forEach(file -> earlier.add(log.only(List.of(file))));
    return new LogsByStart(complete.get(0), earlier, broken);
  }

  private static @Nullable String snapshot(Run run, List<String> snapshots) {
    return snapshots.stream()
        .filter(file -> run.includes(Snapshots.position(file)))
        .findFirst()
        .orElse(null);
  }

  /**
   * Sorts the snapshots by modification time, because positions of different starts are not
   * comparable.
   */
  private static List<String> newestFirst(LogView log) throws IOException {
    record Dated(String file, long changedMillis) {}
    List<Dated> dated = new ArrayList<>();
    for (String file : Snapshots.list(log)) {
      dated.add(new Dated(file, log.modifiedMillis(file)));
    }
    dated.sort(Comparator.comparing(Dated::changedMillis).reversed());
    return new ArrayList<>(dated.stream().map(Dated::file).toList());
  }

  private static List<Run> runs(LogView log, long incarnation)
      throws CorruptionException, IOException {
    List<Run> runs = new ArrayList<>();
    GroupFormat groups = new GroupFormat(incarnation);
    long next = -1; // number of the segment that may follow
    for (String name : log.list().stream().filter(SegmentFormat::isName).sorted().toList()) {
      long number = SegmentFormat.number(name);
      Run last = number == next ? runs.get(runs.size() - 1) : null;
      try (StorageFile file = log.openToRead(name)) {
        Long header = SegmentFormat.firstPosition(file, number, incarnation);
        long first = header != null ? header : last != null ? last.end() : 0;
        SegmentReader reader =
            new SegmentReader(number, file, groups, first, SegmentFormat.HEADER_BYTES);
        reader.replay(Long.MAX_VALUE, new LatestRevisionFinder());
        long torn = reader.scanTail().end() - reader.offset();
        boolean isEmpty =
            header == null && torn == 0 && reader.offset() == SegmentFormat.HEADER_BYTES;
        if (isEmpty && !runs.isEmpty()) {
          runs.get(0).files().add(name); // any of the starts may have created it ahead of time
        } else if (last != null && last.isContinuedAt(first)) {
          last.files().add(name);
          runs.set(runs.size() - 1, new Run(last.files(), last.first(), reader.position(), torn));
        } else {
          runs.add(new Run(new ArrayList<>(List.of(name)), first, reader.position(), torn));
        }
        next = isEmpty ? -1 : number + 1;
      }
    }
    return runs;
  }
}
