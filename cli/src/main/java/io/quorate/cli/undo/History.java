package io.quorate.cli.undo;

import io.quorate.backup.cluster.Selection;
import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.folder.Mark;
import io.quorate.backup.folder.Marks;
import io.quorate.backup.folder.RecordedRun;
import io.quorate.backup.past.PastState;
import io.quorate.backup.past.Run;
import io.quorate.backup.past.Timeline;
import io.quorate.backup.past.Times;
import io.quorate.command.CommandException;
import io.quorate.command.Progress;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Walks through a timeline, and reports the writes of some keys and what is unknown. */
final class History {

  /**
   * One write, or what a base shows of an unknown one.
   *
   * @param event put, delete or expire; or absent, if a base lacks a key whose delete is unknown
   * @param earliestMillis the write was confirmed after this time; 0 if that is unknown
   * @param latestMillis the write was confirmed before this time; 0 if that is unknown
   */
  record Row(String event, Mutation write, long earliestMillis, long latestMillis) {}

  interface Output {
    void row(Row row) throws IOException;

    void note(String line) throws IOException;
  }

  private final Selection keys;
  private final Output output;
  private final Progress progress;
  private final ZoneId zone;

  /** The revision of each key whose last row has a value. */
  private final Map<Key, Revision> present = new HashMap<>();

  private boolean foundAny;

  History(Selection keys, Output output, Progress progress, ZoneId zone) {
    this.keys = keys;
    this.output = output;
    this.progress = progress;
    this.zone = zone;
  }

  /** Returns whether there was a row. */
  boolean walk(Timeline timeline)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    Run previous = null;
    for (Run run : timeline.runs()) {
      if (previous != null) {
        output.note(
            "gap: the writes after " + previous.end() + " are unknown, because " + run.gap());
      }
      walk(run);
      previous = run;
    }
    output.note(summary(timeline));
    return foundAny;
  }

  private void walk(Run run)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    RecordedRun recorded = run.recorded();
    Marks marks = recorded == null ? null : new Marks(recorded);
    Revision first = run.firstComplete();
    Revision after = run.start();
    if (first != null) {
      PastState base = PastState.loadFirst(run, first, keys, progress);
      reportOlder(base, after, recorded == null ? null : recorded.files().get(0).header().mark());
      read(run, after, first.version(), marks);
      reportAbsent(base, marks);
      after = first;
    }
    read(run, after, run.end().version(), marks);
  }

  /** The values of a base that were written before its run began. */
  private void reportOlder(PastState base, Revision start, @Nullable Mark first)
      throws IOException {
    List<Mutation> older = new ArrayList<>(base.entries().values());
    older.removeIf(
        entry ->
            entry.version() > start.version() || entry.revision().equals(present.get(entry.key())));
    older.sort(Comparator.comparing(Mutation::revision));
    for (Mutation entry : older) {
      report(new Row("put", entry, 0, first == null ? 0 : first.receivedMillis()));
    }
  }

  /** The keys that were deleted in a gap. */
  private void reportAbsent(PastState base, @Nullable Marks marks)
      throws DamagedFileException, IOException {
    Revision at = base.revision();
    Mark mark = marks == null ? null : marks.around(at.version()).after();
    List<Key> gone =
        present.keySet().stream().filter(key -> !base.entries().containsKey(key)).sorted().toList();
    for (Key key : gone) {
      var absence = new Mutation(key, null, at.epoch(), at.version());
      report(new Row("absent", absence, 0, mark == null ? 0 : mark.receivedMillis()));
    }
  }

  private void read(Run run, Revision after, long through, @Nullable Marks marks)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    run.read(
        after,
        through,
        write -> {
          for (Mutation mutation : write) {
            if (keys.contains(mutation.key())) {
              report(toRow(mutation, marks));
            }
          }
        },
        progress.ofBytes(run.bytesBetween(after.version(), through)));
  }

  private static Row toRow(Mutation write, @Nullable Marks marks) throws DamagedFileException {
    String deletion = write.attributes().expiry() ? "expire" : "delete";
    String event = write.isDelete() ? deletion : "put";
    if (marks == null) {
      return new Row(event, write, 0, 0);
    }
    Marks.Interval interval = marks.around(write.version());
    Mark before = interval.before();
    Mark after = interval.after();
    return new Row(
        event,
        write,
        before == null ? 0 : before.sentMillis(),
        after == null ? 0 : after.receivedMillis());
  }

  private void report(Row row) throws IOException {
    Mutation write = row.write();
    if (write.isDelete()) {
      present.remove(write.key());
    } else {
      present.put(write.key(), write.revision());
    }
    foundAny = true;
    output.row(row);
  }

  private String summary(Timeline timeline) {
    Revision start = timeline.runs().get(0).start();
    Run last = timeline.lastRun();
    RecordedRun recorded = last.recorded();
    String end =
        last.end()
            + (recorded == null
                ? ""
                : " at " + Times.format(recorded.lastMark().sentMillis(), zone));
    String found = foundAny ? "these are the known writes" : "no write is known";
    return start.version() == 0
        ? found + " from the cluster's beginning to " + end
        : found + " from " + start + " to " + end + "; earlier writes are unknown";
  }
}
