package io.quorate.admin.importer;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.command.Formats;
import java.io.IOException;
import java.io.PrintStream;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Counts what happens to the entries, and reports the progress and the result. */
public final class Tally {
  private static final long PROGRESS_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** In lower case, the names are the fields of the JSON result. */
  enum Count {
    IMPORTED(""),
    EXISTING("already in the cluster"),
    EXPIRED("expired"),
    ORPHANED("whose lease does not exist"),
    REPEATED("repeated later in the input"),
    INVALID("with an invalid key"),
    DROPPED_LEASES(""),
    DROPPED_FLAGS(""),
    DELETED(""),
    SKIPPED_DELETES("to delete, because of --if-absent"),
    KEPT_NEWER("with a newer write in the cluster"),
    UNDECIDED("that may have been deleted since");

    /** Empty unless such entries are skipped. */
    private final String skipReason;

    Count(String skipReason) {
      this.skipReason = skipReason;
    }
  }

  private final Map<Count, Long> counts = new EnumMap<>(Count.class);
  private final PrintStream err;
  private final LongSupplier nanoClock;
  private long reportedNanos;
  private long checked;

  public Tally(PrintStream err, LongSupplier nanoClock) {
    this.err = err;
    this.nanoClock = nanoClock;
    this.reportedNanos = nanoClock.getAsLong();
  }

  void add(Count count, long entries) {
    counts.merge(count, entries, Long::sum);
  }

  void onWritten(DumpEntry entry) {
    add(entry.deleted() ? Count.DELETED : Count.IMPORTED, 1);
  }

  /** The cluster has a write of this key that is newer than the entry. */
  void onNewerWriteKept(DumpEntry entry) {
    add(Count.KEPT_NEWER, 1);
    err.println("newer in the cluster: " + quotedKey(entry));
  }

  /** The key is absent, and nothing shows whether it was deleted after the entry's write. */
  void onUndecided(DumpEntry entry) {
    add(Count.UNDECIDED, 1);
    err.println("absent, and perhaps deleted since: " + quotedKey(entry));
  }

  /** Whether the user has yet to decide about some entries. */
  public boolean hasUndecided() {
    return get(Count.UNDECIDED) > 0;
  }

  long get(Count count) {
    return counts.getOrDefault(count, 0L);
  }

  void onChecked() {
    checked++;
    if (isProgressDue()) {
      err.println("checked " + keys(checked));
    }
  }

  void onProcessed(long done, long total) {
    if (isProgressDue()) {
      err.println("processed " + done + " of " + keys(total) + " (" + 100 * done / total + "%)");
    }
  }

  private boolean isProgressDue() {
    long now = nanoClock.getAsLong();
    if (now - reportedNanos < PROGRESS_NANOS) {
      return false;
    }
    reportedNanos = now;
    return true;
  }

  void warnOfErasedValues(long count, DumpEntry first) {
    err.println(
        "warning: the input empties "
            + keys(count)
            + " with a value in the cluster, starting with "
            + quotedKey(first)
            + "; if the export has left out the values, as --keys-only does, repeat it with them");
  }

  private static String quotedKey(DumpEntry entry) {
    return "'" + Formats.visible(entry.keyText()) + "'";
  }

  /** Names what the user may expect in the cluster, and will not find. */
  public void printWarnings() {
    if (checked == 0) {
      err.println("warning: the input has no keys; check that its export has succeeded");
    }
    if (get(Count.KEPT_NEWER) > 0) {
      err.println(
          "warning: the cluster keeps its newer write of "
              + keys(get(Count.KEPT_NEWER))
              + "; --overwrite-newer replaces such writes, except with a value that has expired or lacks its lease");
    }
    if (hasUndecided()) {
      err.println(
          "warning: the nodes' history is too short to show whether a client has deleted "
              + keys(get(Count.UNDECIDED))
              + "; remove the lines that you do not want, and import the file again with --if-absent");
    }
    if (get(Count.DROPPED_FLAGS) > 0) {
      err.println(
          "warning: "
              + keys(get(Count.DROPPED_FLAGS))
              + " had flags in Consul, which are not imported");
    }
  }

  /** For a command that prints no {@link #summary}. */
  public void warnOfUnusedEntries() {
    for (Count count : List.of(Count.REPEATED, Count.INVALID)) {
      if (get(count) > 0) {
        err.println("warning: skipped " + keys(get(count)) + " " + count.skipReason);
      }
    }
  }

  public String summary(boolean dryRun) {
    StringJoiner skipped =
        new StringJoiner(", ", dryRun ? "; would skip " : "; skipped ", "").setEmptyValue("");
    counts.forEach(
        (count, entries) -> {
          if (entries > 0 && !count.skipReason.isEmpty()) {
            skipped.add(entries + " " + count.skipReason);
          }
        });
    String deleted =
        get(Count.DELETED) == 0
            ? ""
            : (dryRun ? "; would delete " : "; deleted ") + keys(get(Count.DELETED));
    return (dryRun ? "would import " : "imported ") + keys(get(Count.IMPORTED)) + deleted + skipped;
  }

  public void writeFields(JsonGenerator json) throws IOException {
    for (Count count : Count.values()) {
      json.writeNumberField(count.name().toLowerCase(Locale.ROOT), get(count));
    }
  }

  static String keys(long count) {
    return count + (count == 1 ? " key" : " keys");
  }
}
