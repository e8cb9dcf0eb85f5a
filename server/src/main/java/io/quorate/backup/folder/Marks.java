package io.quorate.backup.folder;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Relates the versions of a run to times. */
public final class Marks {

  /** Two consecutive marks. The first is null at the start of a run, and the second at its end. */
  public record Interval(@Nullable Mark before, @Nullable Mark after) {}

  private final RecordedRun run;

  /** The index of the file that {@link #loaded} is of. */
  private int file;

  /** The marks of one file, beginning with its header's. Empty before the first lookup. */
  private List<Mark> loaded = List.of();

  /** The index in {@link #loaded} of the last lookup's result. */
  private int index;

  public Marks(RecordedRun run) {
    this.run = run;
  }

  /**
   * The marks between which a version was confirmed. Successive calls must not go back in the run.
   */
  public Interval around(long version) throws DamagedFileException {
    List<WritesFile> files = run.files();
    while (file + 1 < files.size() && files.get(file + 1).header().mark().version() < version) {
      file++;
      loaded = List.of();
    }
    if (loaded.isEmpty()) {
      loaded = marksOf(file);
      index = 0;
    }
    while (index < loaded.size() && loaded.get(index).version() < version) {
      index++;
    }
    return intervalAt(file, loaded, index);
  }

  /**
   * The last mark that was received at or before a time, with the next one. Empty outside the run.
   * There are several results if the clock has shown that time more than once.
   *
   * @param slackMillis for how long after its last mark the run covers a time
   */
  public List<Interval> at(long millis, long slackMillis) throws DamagedFileException {
    List<Interval> found = new ArrayList<>();
    List<WritesFile> files = run.files();
    for (int i = 0; i < files.size(); i++) {
      long until =
          i + 1 < files.size()
              ? Math.max(
                  files.get(i + 1).header().previous().markMillis(),
                  files.get(i + 1).header().mark().receivedMillis())
              : run.lastMark().receivedMillis() + slackMillis + 1;
      if (files.get(i).header().mark().receivedMillis() <= millis && millis < until) {
        List<Mark> marks = marksOf(i);
        int later = (int) marks.stream().takeWhile(mark -> mark.receivedMillis() <= millis).count();
        found.add(intervalAt(i, marks, later));
      }
    }
    return found;
  }

  private Interval intervalAt(int fileIndex, List<Mark> marks, int later) {
    Mark before = later == 0 ? null : marks.get(later - 1);
    if (later < marks.size()) {
      return new Interval(before, marks.get(later));
    }
    boolean isLast = fileIndex + 1 == run.files().size();
    return new Interval(before, isLast ? null : run.files().get(fileIndex + 1).header().mark());
  }

  private List<Mark> marksOf(int fileIndex) throws DamagedFileException {
    WritesFile source = run.files().get(fileIndex);
    List<Mark> marks = new ArrayList<>(List.of(source.header().mark()));
    try (BlockReader blocks = new BlockReader(source)) {
      for (Block block = blocks.next(); block != null; block = blocks.next()) {
        marks.add(block.mark());
      }
    }
    return marks;
  }
}
