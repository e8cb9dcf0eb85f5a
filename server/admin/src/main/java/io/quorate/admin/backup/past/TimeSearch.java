package io.quorate.admin.backup.past;

import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileHeader;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.Marks;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WritesFile;
import io.quorate.core.data.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Finds the marks between which a time lies, even if the backup's clock was wrong for a while.
 *
 * <p>A clock that goes back was wrong before or after that step, and the marks do not tell which. A
 * clock that goes forward looks like a pause of the backup. So the search widens its result until
 * it holds in either case.
 */
final class TimeSearch {

  /** By how much a chosen moment may differ from the requested time. */
  static final long TOLERANCE_MILLIS = 5_000;

  /** A mark, and the run that has it. */
  record Point(Run run, Mark mark) {
    long millis() {
      return mark.receivedMillis();
    }

    Revision revision() {
      RecordedRun recorded = Objects.requireNonNull(run.recorded());
      return recorded.lineageAt(mark.version()).revisionAt(mark.version());
    }
  }

  /**
   * The state at the time is that of one of these marks, or lies between them.
   *
   * @param before null if the time may precede the first mark
   * @param after null if the time may follow the last mark
   * @param wrongClock whether the times of these marks may be wrong
   */
  record Bounds(@Nullable Point before, @Nullable Point after, boolean wrongClock) {

    /** Whether nothing was written between the marks. */
    boolean isOneState() {
      return before != null
          && after != null
          && before.run().equals(after.run())
          && before.mark().version() == after.mark().version();
    }
  }

  /**
   * From one mark to the next. The first step has no start, and the last one no end.
   *
   * @param index orders the steps
   */
  private record Step(long index, @Nullable Point from, @Nullable Point to) {

    /** Negative if the clock was set back. */
    long millis() {
      return from == null || to == null ? 0 : to.millis() - from.millis();
    }

    boolean isJump() {
      return millis() > TOLERANCE_MILLIS;
    }

    /** Whether this step can have begun or ended the same error as that step back. */
    boolean explains(Step back) {
      return isJump() && millis() + back.millis() >= -TOLERANCE_MILLIS;
    }
  }

  private final long millis;
  private final long nowMillis;

  /** The steps in which the clock passed the time. Several, if it was set back across it. */
  private final List<Step> crossings = new ArrayList<>();

  private final List<Step> jumps = new ArrayList<>();

  /** The steps back by more than the tolerance. */
  private final List<Step> stepsBack = new ArrayList<>();

  private long steps;
  private @Nullable Point last;

  private TimeSearch(long millis, long nowMillis) {
    this.millis = millis;
    this.nowMillis = nowMillis;
  }

  /**
   * Searches a timeline that has a folder.
   *
   * @param nowMillis by the caller's clock
   */
  static Bounds find(Timeline timeline, long millis, long nowMillis) throws DamagedFileException {
    var search = new TimeSearch(millis, nowMillis);
    search.read(timeline.runs());
    return search.bounds();
  }

  /** Unless the clock was wrong, only the marks of the file that has the time matter. */
  private void read(List<Run> runs) throws DamagedFileException {
    boolean readAll = showsWrongClock(runs);
    for (Run run : runs) {
      RecordedRun recorded = run.recorded();
      if (recorded == null) {
        continue;
      }
      List<WritesFile> files = recorded.files();
      for (int i = 0; i < files.size(); i++) {
        Mark first = files.get(i).header().mark();
        boolean endsLater =
            i + 1 == files.size() || millis < files.get(i + 1).header().mark().receivedMillis();
        boolean needed = readAll || (first.receivedMillis() <= millis && endsLater);
        for (Mark mark : needed ? Marks.of(files.get(i)) : List.of(first)) {
          stepTo(new Point(run, mark));
        }
      }
    }
    Point end = Objects.requireNonNull(last);
    if (isFuture(end)) {
      // The clock is still ahead, and its step back is yet to come.
      stepTo(new Point(end.run(), new Mark(end.mark().version(), nowMillis, nowMillis)));
    }
    stepTo(null);
  }

  /** Times never decrease within a file, so the headers show every step back. */
  private boolean showsWrongClock(List<Run> runs) {
    long endMillis = 0;
    for (Run run : runs) {
      RecordedRun recorded = run.recorded();
      if (recorded == null) {
        continue;
      }
      for (WritesFile file : recorded.files()) {
        FileHeader header = file.header();
        if (header.mark().receivedMillis() < Math.max(endMillis, header.previous().markMillis())) {
          return true;
        }
      }
      endMillis = recorded.lastMark().receivedMillis();
    }
    return endMillis > nowMillis + TOLERANCE_MILLIS;
  }

  private void stepTo(@Nullable Point next) {
    var step = new Step(steps++, last, next);
    if ((last == null || last.millis() <= millis) && (next == null || millis < next.millis())) {
      crossings.add(step);
    }
    if (step.isJump()) {
      jumps.add(step);
    } else if (step.millis() < -TOLERANCE_MILLIS) {
      stepsBack.add(step);
    }
    last = next;
  }

  private Bounds bounds() {
    Step latest = crossings.get(crossings.size() - 1);
    // A crossing can be ruled out only if the backup ran when the corrected clock passed the time.
    Step earliest =
        crossings.stream()
            .filter(step -> latest.isJump() || !isDisproved(step))
            .findFirst()
            .orElse(latest);
    Point before = earliest.from();
    Point after = latest.to();
    boolean wrongClock = !earliest.equals(latest);

    Step behind =
        stepsBack.stream().filter(back -> mayBeBehind(earliest, back)).findFirst().orElse(null);
    if (behind != null) {
      before = behind.from();
      wrongClock = true;
    }
    for (Step back : stepsBack) {
      if (back.index() < latest.index()) {
        continue;
      }
      if (latest.explains(back)) {
        // The clock may have been ahead from this step on, so only the step's start is certain.
        after = back.to();
      } else if (!isExplained(back, latest.index(), back.index())) {
        after = back.to();
        wrongClock = true;
      }
    }
    return new Bounds(before, after, wrongClock);
  }

  /** Whether this step went into what is still the future, and was corrected before the time. */
  private boolean isDisproved(Step step) {
    return isFuture(step.to())
        && stepsBack.stream()
            .filter(back -> back.index() > step.index() && !isFuture(back.to()))
            .limit(1)
            .anyMatch(back -> Objects.requireNonNull(back.to()).millis() <= millis);
  }

  /** Whether the clock may still have been behind at this step, since that step back. */
  private boolean mayBeBehind(Step step, Step back) {
    if (step.index() < back.index()) {
      return false;
    }
    Point highest = Objects.requireNonNull(back.from());
    if (step.isJump() && Objects.requireNonNull(step.from()).millis() < highest.millis()) {
      return true;
    }
    return !isFuture(highest)
        && !isExplained(back, back.index(), step.index())
        && isExplained(back, step.index(), steps);
  }

  /** Whether a jump from one index up to another explains a step back. */
  private boolean isExplained(Step back, long from, long until) {
    return jumps.stream()
        .filter(jump -> from <= jump.index() && jump.index() < until)
        .anyMatch(jump -> jump.explains(back));
  }

  private boolean isFuture(@Nullable Point point) {
    return point != null && point.millis() > nowMillis + TOLERANCE_MILLIS;
  }
}
