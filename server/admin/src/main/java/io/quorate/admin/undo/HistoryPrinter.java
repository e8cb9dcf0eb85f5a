package io.quorate.admin.undo;

import io.quorate.admin.backup.past.Times;
import io.quorate.admin.undo.History.Row;
import io.quorate.command.Formats;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Prints a history: a line for each write, or for each burst of them. */
final class HistoryPrinter implements History.Output {

  enum Detail {
    WRITES,
    BURSTS,
    /** The writes on standard output, and the bursts on standard error. */
    WRITES_AND_BURSTS
  }

  private final Terminal terminal;
  private final LinePrinter printer;
  private final Progress progress;
  private final OfferedCommands offered;
  private final ZoneId zone;
  private final Detail detail;
  private final Bursts bursts = new Bursts(this::print);

  /** The last row, apart from deletes of a key that was already absent. */
  private @Nullable Row last;

  HistoryPrinter(
      Terminal terminal,
      LinePrinter printer,
      Progress progress,
      OfferedCommands offered,
      ZoneId zone,
      Detail detail) {
    this.terminal = terminal;
    this.printer = printer;
    this.progress = progress;
    this.offered = offered;
    this.zone = zone;
    this.detail = detail;
  }

  @Override
  public void write(List<Row> rows) throws IOException {
    for (Row row : rows) {
      if (!row.write().isDelete() || row.replaced() != Replaced.ABSENT) {
        last = row;
      }
    }
    if (detail != Detail.WRITES) {
      bursts.add(rows);
    }
    if (detail != Detail.BURSTS) {
      for (Row row : rows) {
        print(row);
      }
    }
  }

  @Override
  public void note(String line) throws IOException {
    bursts.flush();
    progress.erase();
    PastCommand.note(terminal, line);
  }

  /** The last change, if that is a delete; otherwise null. */
  @Nullable Row lastDelete() {
    return last != null && last.event().equals("delete") ? last : null;
  }

  private void print(Row row) throws IOException {
    Mutation write = row.write();
    byte[] value = write.value();
    Revision before = row.before();
    String text = String.join("\t", time(row), write.revision().toString(), row.event(), key(row));
    progress.erase();
    printer.print(
        value == null ? text : text + "\t" + Formats.visible(value),
        out -> {
          out.writeStringField("event", row.event());
          MutationFields.write(out, write);
          out.writeStringField("revision", write.revision().toString());
          out.writeNumberField("epoch", write.epoch());
          out.writeNumberField("version", write.version());
          if (before != null) {
            out.writeStringField("before", before.toString());
          }
          if (row.earliestMillis() != 0) {
            out.writeNumberField("earliest_ms", row.earliestMillis());
          }
          if (row.latestMillis() != 0) {
            out.writeNumberField("latest_ms", row.latestMillis());
          }
        });
  }

  private void print(Burst burst) throws IOException {
    progress.erase();
    if (detail == Detail.WRITES_AND_BURSTS) {
      if (burst.singleRows().isEmpty()) {
        PastCommand.note(terminal, line(burst));
      }
    } else if (burst.singleRows().isEmpty()) {
      terminal.println(line(burst));
    } else {
      for (Row row : burst.singleRows()) {
        print(row);
      }
    }
  }

  private String line(Burst burst) {
    Row first = burst.first();
    return String.join(
            "\t",
            time(first),
            range(first.write().revision().toString(), burst.last().write().revision().toString()),
            burst.kind().name().toLowerCase(Locale.ROOT),
            keys(burst))
        + wayBack(burst);
  }

  private static String keys(Burst burst) {
    if (burst.keys() > 1) {
      return burst.keys() + " keys, " + range(key(burst.first()), key(burst.last()));
    }
    return key(burst.first()) + (burst.rows() == 1 ? "" : ", " + burst.rows() + " times");
  }

  private String wayBack(Burst burst) {
    Revision before = burst.before();
    if (before != null) {
      return "\t" + offered.wayBack("to go back", before, burst.replaced());
    }
    boolean byClient = burst.kind() == Burst.Kind.DELETE || burst.kind() == Burst.Kind.WRITE;
    return byClient ? "\tthe state before is unknown" : "";
  }

  private static String range(String first, String last) {
    return first.equals(last) ? first : first + " to " + last;
  }

  private static String key(Row row) {
    return Formats.visible(row.write().key().toString());
  }

  private String time(Row row) {
    String earliest = Times.format(row.earliestMillis(), zone);
    String latest = Times.format(row.latestMillis(), zone);
    if (row.latestMillis() == 0) {
      return row.earliestMillis() == 0 ? "-" : "after " + earliest;
    }
    if (row.earliestMillis() == 0) {
      return "before " + latest;
    }
    return row.hasExactTime() ? latest : earliest + " to " + latest;
  }
}
