package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.folder.Mark;
import io.quorate.admin.backup.folder.Marks;
import io.quorate.admin.backup.folder.RecordedRun;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Run;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.admin.backup.past.Times;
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
   * @param witnessed whether the timeline has this write, and not only its result in a base
   * @param before the revision before the write or its batch; null if a revert cannot go there
   * @param replaced the key's state before this write
   */
  record Row(
      String event,
      Mutation write,
      long earliestMillis,
      long latestMillis,
      boolean witnessed,
      @Nullable Revision before,
      Replaced replaced) {

    private static final long EXACT_MILLIS = 2_000;

    static Row ofBase(String event, Mutation write, @Nullable Mark latest) {
      long latestMillis = latest == null ? 0 : latest.receivedMillis();
      return new Row(event, write, 0, latestMillis, /* witnessed= */ false, null, Replaced.UNKNOWN);
    }

    /** Whether the two times are known, and close enough to count as one. */
    boolean hasExactTime() {
      return earliestMillis != 0
          && latestMillis != 0
          && latestMillis - earliestMillis <= EXACT_MILLIS;
    }
  }

  interface Output {
    /** Receives a single row, or those of one batch. */
    void write(List<Row> rows) throws IOException;

    void note(String line) throws IOException;
  }

  /** A running backup is less far behind. */
  private static final long CURRENT_MILLIS = 5_000;

  private final Selection keys;
  private final Output output;
  private final Progress progress;
  private final ZoneId zone;

  /** The revision of each key whose last row has a value. */
  private final Map<Key, Revision> present = new HashMap<>();

  /** What the next write of each key would replace, unless that is {@link #defaultState}. */
  private final Map<Key, Replaced> states = new HashMap<>();

  /** A run with a base knows all keys, so its deleted keys take no memory, however many. */
  private Replaced defaultState = Replaced.UNKNOWN;

  private final long nowMillis = System.currentTimeMillis();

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
    RecordedRun recorded = timeline.lastRun().recorded();
    if (recorded != null
        && System.currentTimeMillis() - recorded.lastMark().receivedMillis() > CURRENT_MILLIS) {
      output.note("the backup ends there; to see the later writes on the nodes, leave out --from");
    }
    return foundAny;
  }

  private void walk(Run run)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    RecordedRun recorded = run.recorded();
    Marks marks = recorded == null ? null : new Marks(recorded);
    Revision first = run.firstComplete();
    Revision after = run.start();
    states.clear();
    defaultState = first == null ? Replaced.UNKNOWN : Replaced.ABSENT;
    if (first != null) {
      PastState base = PastState.loadFirst(run, first, keys, progress);
      reportOlder(base, after, recorded == null ? null : recorded.files().get(0).header().mark());
      read(run, after, first.version(), marks);
      reportAbsent(base, marks);
      base.entries().values().forEach(this::remember);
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
      report(List.of(Row.ofBase("put", entry, first)));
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
      report(List.of(Row.ofBase("absent", absence, mark)));
    }
  }

  private void read(Run run, Revision after, long through, @Nullable Marks marks)
      throws CommandException, DamagedFileException, IOException, InterruptedException {
    run.read(
        after,
        through,
        (write, beforeBatch) -> {
          Revision before = isKnown(beforeBatch, run) ? beforeBatch : null;
          List<Row> rows = new ArrayList<>();
          for (Mutation mutation : write) {
            if (keys.contains(mutation.key())) {
              Replaced replaced = states.getOrDefault(mutation.key(), defaultState);
              rows.add(toRow(mutation, marks, before, replaced));
            }
          }
          if (!rows.isEmpty()) {
            report(rows);
          }
        },
        progress.ofBytes(run.bytesBetween(after.version(), through)));
  }

  /**
   * False before a run's first base, and where the nodes' history begins: no key is known there.
   */
  private static boolean isKnown(Revision revision, Run run) {
    Revision first = run.firstComplete();
    return first != null
        ? first.version() <= revision.version()
        : run.recorded() == null && run.start().version() < revision.version();
  }

  private static Row toRow(
      Mutation write, @Nullable Marks marks, @Nullable Revision before, Replaced replaced)
      throws DamagedFileException {
    String deletion = write.attributes().expiry() ? "expire" : "delete";
    String event = write.isDelete() ? deletion : "put";
    Marks.Interval interval =
        marks == null ? new Marks.Interval(null, null) : marks.around(write.version());
    Mark earlier = interval.before();
    Mark later = interval.after();
    long earliestMillis = earlier == null ? 0 : earlier.sentMillis();
    long latestMillis = later == null ? 0 : later.receivedMillis();
    if (later != null && latestMillis < earliestMillis) {
      // The clock was set back, so either time may be wrong.
      return new Row(event, write, 0, 0, /* witnessed= */ true, before, replaced);
    }
    return new Row(
        event, write, earliestMillis, latestMillis, /* witnessed= */ true, before, replaced);
  }

  private void report(List<Row> rows) throws IOException {
    for (Row row : rows) {
      Mutation write = row.write();
      remember(write);
      if (write.isDelete()) {
        present.remove(write.key());
      } else {
        present.put(write.key(), write.revision());
      }
    }
    foundAny = true;
    output.write(rows);
  }

  private void remember(Mutation write) {
    Replaced state =
        write.isDelete() ? Replaced.ABSENT : Replaced.of(write.attributes(), nowMillis);
    if (state == defaultState) {
      states.remove(write.key());
    } else {
      states.put(write.key(), state);
    }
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
