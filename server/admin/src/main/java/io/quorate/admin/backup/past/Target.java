package io.quorate.admin.backup.past;

import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.Marks;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.folder.WritesFile;
import io.quorate.admin.backup.past.TimeSearch.Bounds;
import io.quorate.admin.backup.past.TimeSearch.Point;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The place in a timeline that a moment stands for.
 *
 * @param accuracy for a time, how well the revision matches it; otherwise empty
 */
record Target(Run run, Revision revision, String accuracy) {

  /** A running backup has no mark yet for the last moments, which are no gap. */
  private static final long SLACK_MILLIS = 2_000;

  /**
   * The revision of one key's write is no moment for a prefix: it lacks the others' later writes.
   */
  static final String HISTORY_ADVICE = "; history --prefix shows the revision before each change";

  /** The moments of a run that can be chosen. */
  private record Range(Run run, Revision first) {}

  /**
   * Finds the moment, or refuses it with the nearest ones.
   *
   * @param partial whether a moment may be chosen at which only some keys are known
   */
  static Target find(Timeline timeline, Moment moment, boolean partial)
      throws CommandException, DamagedFileException {
    List<Range> ranges = new ArrayList<>();
    for (Run run : timeline.runs()) {
      Revision first = run.firstComplete();
      if (first != null || (partial && run.recorded() == null)) {
        ranges.add(new Range(run, Objects.requireNonNullElse(first, run.start())));
      }
    }
    if (ranges.isEmpty()) {
      throw CommandException.failed(
          timeline.problems().isEmpty()
              ? "the backup has no base yet; check that it runs, and see its messages"
              : "the backup has no usable base: " + timeline.problems().get(0));
    }
    var search = new Search(timeline, ranges, moment.zone());
    if (moment instanceof Moment.AtRevision at) {
      return search.find(at.revision());
    }
    if (moment instanceof Moment.AtTime at) {
      return search.find(at.time().toEpochMilli());
    }
    return search.findLatest();
  }

  /** When a run's version was known to be confirmed; null if the run has no time for it. */
  static @Nullable Mark confirmation(Run run, long version) throws DamagedFileException {
    RecordedRun recorded = run.recorded();
    return recorded == null ? null : new Marks(recorded).around(version).after();
  }

  private record Search(Timeline timeline, List<Range> ranges, ZoneId zone) {

    /** An earlier state must not pass for the backup's end. */
    Target findLatest() throws CommandException {
      Run last = ranges.get(ranges.size() - 1).run();
      if (last.equals(timeline.lastRun()) && timeline.lastDamage() == null) {
        return new Target(last, last.end(), "");
      }
      throw CommandException.failed(
          "the state at the backup's end is unknown"
              + why(last)
              + "; name the latest moment that is known with --at: "
              + describeEnd(last));
    }

    Target find(Revision at) throws CommandException, DamagedFileException {
      for (Range range : ranges) {
        Run run = range.run();
        if (range.first().version() <= at.version()
            && at.version() <= run.end().version()
            && range.first().epoch() <= at.epoch()
            && at.epoch() <= run.lastEpoch()) {
          return new Target(run, at, "");
        }
      }
      throw refusal("revision " + at, range -> range.first().compareTo(at) <= 0);
    }

    Target find(long millis) throws CommandException, DamagedFileException {
      if (!timeline.hasFolder()) {
        throw CommandException.failed(
            "--at: only the folder of backup --follow has times; give a revision from "
                + ranges.get(0).first()
                + " to "
                + ranges.get(ranges.size() - 1).run().end()
                + HISTORY_ADVICE);
      }
      String time = Times.format(millis, zone);
      Bounds bounds = TimeSearch.find(timeline, millis, System.currentTimeMillis());
      if (bounds.wrongClock() && !bounds.isOneState()) {
        throw wrongClock(time, bounds);
      }
      Point before = bounds.before();
      Point after = bounds.after();
      if (before == null
          || ranges.stream().noneMatch(range -> contains(range, before))
          || (after != null && !after.run().equals(before.run()))) {
        throw refusal(time, range -> before != null && beginsBy(range, before));
      }
      boolean afterTheEnd = after == null && millis > before.millis() + SLACK_MILLIS;
      if (afterTheEnd && before.run().end().version() == before.mark().version()) {
        throw refusal(time, range -> beginsBy(range, before));
      }
      Point known = after != null && bounds.isOneState() ? after : before;
      long unknownMillis = millis - known.mark().sentMillis();
      if (afterTheEnd || unknownMillis > TimeSearch.TOLERANCE_MILLIS) {
        throw notRecorded(time, before, after);
      }
      String exception =
          unknownMillis <= 0
              ? ""
              : ", except for any writes of the " + Times.span(unknownMillis) + " before that time";
      return new Target(before.run(), before.revision(), "the state at " + time + exception);
    }

    private boolean contains(Range range, Point point) {
      return range.run().equals(point.run()) && range.first().version() <= point.mark().version();
    }

    private boolean beginsBy(Range range, Point point) {
      return contains(range, point)
          || timeline.runs().indexOf(range.run()) < timeline.runs().indexOf(point.run());
    }

    private CommandException wrongClock(String time, Bounds bounds) {
      Point before = bounds.before();
      Point after = bounds.after();
      Revision first = ranges.get(0).first();
      return CommandException.failed(
          time
              + " is ambiguous, because the backup's clock was set back or is ahead of this"
              + " machine's; give a revision from "
              + (before == null || before.revision().compareTo(first) < 0
                  ? first
                  : before.revision())
              + " to "
              + (after == null ? timeline.lastRun().end() : after.revision())
              + HISTORY_ADVICE);
    }

    private CommandException notRecorded(String time, Point before, @Nullable Point after) {
      return CommandException.failed(
          "the revision at "
              + time
              + " is unknown, because the backup has no times for that period; the nearest"
              + " revisions are "
              + describe(before.revision(), before.mark())
              + " and "
              + (after == null ? before.run().end() : describe(after.revision(), after.mark()))
              + HISTORY_ADVICE);
    }

    /**
     * @param beginsEarlier whether a range begins before the requested moment
     */
    private CommandException refusal(String requested, Predicate<Range> beginsEarlier)
        throws DamagedFileException {
      Range before = null;
      Range after = null;
      for (Range range : ranges) {
        if (beginsEarlier.test(range)) {
          before = range;
          after = null;
        } else if (after == null) {
          after = range;
        }
      }
      String later = after == null ? "" : describeFirst(after);
      if (before == null) {
        return CommandException.failed(
            requested
                + " is before the earliest moment that is known, "
                + later
                + (timeline.hasBackup() ? problem() : "; add --from with a backup"));
      }
      String earlier = describeEnd(before.run());
      if (after == null) {
        return CommandException.failed(
            requested
                + " is after the latest moment that is known, "
                + earlier
                + why(before.run()));
      }
      return CommandException.failed(
          requested
              + " is in a gap"
              + why(before.run())
              + "; the nearest moments are "
              + earlier
              + " and "
              + later);
    }

    private String problem() {
      return timeline.problems().isEmpty() ? "" : "; " + timeline.problems().get(0);
    }

    /** Why nothing is known directly after this run. */
    private String why(Run run) {
      int next = timeline.runs().indexOf(run) + 1;
      RecordedRun recorded = run.recorded();
      if (next < timeline.runs().size()) {
        String gap = timeline.runs().get(next).gap();
        return " (" + gap + (timeline.problems().contains(gap) ? "" : problem()) + ")";
      }
      if (timeline.lastDamage() != null) {
        return " (" + timeline.lastDamage() + ")";
      }
      if (recorded == null) {
        return "";
      }
      WritesFile last = recorded.lastFile();
      return " (the backup ends within "
          + last.path()
          + ", and has no "
          + FileNames.writes(last.header().number() + 1)
          + ")";
    }

    private String describeFirst(Range range) throws DamagedFileException {
      return describe(range.first(), confirmation(range.run(), range.first().version()));
    }

    private String describeEnd(Run run) {
      RecordedRun recorded = run.recorded();
      boolean hasTime = recorded != null && recorded.lastMark().version() == run.end().version();
      return describe(run.end(), recorded != null && hasTime ? recorded.lastMark() : null);
    }

    private String describe(Revision revision, @Nullable Mark mark) {
      return revision + (mark == null ? "" : " at " + Times.format(mark.receivedMillis(), zone));
    }
  }
}
