package io.quorate.backup.past;

import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.folder.FileNames;
import io.quorate.backup.folder.Mark;
import io.quorate.backup.folder.Marks;
import io.quorate.backup.folder.RecordedRun;
import io.quorate.backup.folder.WritesFile;
import io.quorate.command.CommandException;
import io.quorate.core.data.Revision;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The place in a timeline that a moment stands for.
 *
 * @param accuracy for a time, how well the revision matches it; otherwise empty
 */
record Target(Run run, Revision revision, String accuracy) {

  /** A running backup has no mark yet for the last moments, which are no gap. */
  private static final long SLACK_MILLIS = 2_000;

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
      throw refusal("revision " + at, (range, first) -> range.first().compareTo(at) <= 0);
    }

    Target find(long millis) throws CommandException, DamagedFileException {
      if (!timeline.hasFolder()) {
        Range last = ranges.get(ranges.size() - 1);
        throw CommandException.failed(
            "--at: only the folder of backup --follow has times; give a revision from "
                + ranges.get(0).first()
                + " to "
                + last.run().end()
                + ", as history prints them");
      }
      List<Target> found = new ArrayList<>();
      RecordedRun newest = null;
      for (Run run : timeline.runs()) {
        newest = run.recorded() != null ? run.recorded() : newest;
      }
      for (Range range : ranges) {
        RecordedRun recorded = range.run().recorded();
        if (recorded == null) {
          continue;
        }
        long slackMillis = recorded.equals(newest) ? SLACK_MILLIS : 0;
        for (Marks.Interval marks : new Marks(recorded).at(millis, slackMillis)) {
          long version = Objects.requireNonNull(marks.before()).version();
          Revision revision = recorded.lineageAt(version).revisionAt(version);
          if (version >= range.first().version()
              && found.stream().noneMatch(other -> other.revision().equals(revision))) {
            found.add(new Target(range.run(), revision, accuracy(marks, millis)));
          }
        }
      }
      String time = Times.format(millis, zone);
      if (found.size() > 1) {
        throw CommandException.failed(
            time
                + " is ambiguous, because the backup's clock was set back; give one of the revisions "
                + String.join(
                    ", ", found.stream().map(each -> each.revision().toString()).toList()));
      }
      if (found.isEmpty()) {
        throw refusal(time, (range, first) -> first != null && first.receivedMillis() <= millis);
      }
      return found.get(0);
    }

    private String accuracy(Marks.Interval marks, long millis) {
      Mark before = Objects.requireNonNull(marks.before());
      Mark after = marks.after();
      String time = Times.format(millis, zone);
      if (after != null && after.version() == before.version() && after.sentMillis() >= millis) {
        return "the state at " + time;
      }
      return "the state at "
          + time
          + ", except for any writes of the "
          + Times.span(millis - before.sentMillis())
          + " before that time";
    }

    /**
     * @param beginsEarlier whether a range, whose first revision has that mark, begins before the
     *     requested moment
     */
    private CommandException refusal(
        String requested, BiPredicate<Range, @Nullable Mark> beginsEarlier)
        throws DamagedFileException {
      Range before = null;
      Range after = null;
      for (Range range : ranges) {
        if (beginsEarlier.test(range, confirmation(range.run(), range.first().version()))) {
          before = range;
          after = null;
        } else if (after == null) {
          after = range;
        }
      }
      String later = after == null ? "" : describeFirst(after);
      if (before == null) {
        return CommandException.failed(
            requested + " is before the earliest moment that is known, " + later + problem());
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
