package io.quorate.admin.backup.folder;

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
      loaded = of(files.get(file));
      index = 0;
    }
    while (index < loaded.size() && loaded.get(index).version() < version) {
      index++;
    }
    return intervalAt(file, loaded, index);
  }

  private Interval intervalAt(int fileIndex, List<Mark> marks, int later) {
    Mark before = later == 0 ? null : marks.get(later - 1);
    if (later < marks.size()) {
      return new Interval(before, marks.get(later));
    }
    boolean isLast = fileIndex + 1 == run.files().size();
    return new Interval(before, isLast ? null : run.files().get(fileIndex + 1).header().mark());
  }

  /** The marks of a file, beginning with its header's. */
  public static List<Mark> of(WritesFile source) throws DamagedFileException {
    List<Mark> marks = new ArrayList<>(List.of(source.header().mark()));
    try (BlockReader blocks = new BlockReader(source)) {
      for (Block block = blocks.next(); block != null; block = blocks.next()) {
        marks.add(block.mark());
      }
    }
    return marks;
  }
}
