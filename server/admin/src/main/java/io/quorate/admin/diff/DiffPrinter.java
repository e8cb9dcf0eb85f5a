package io.quorate.admin.diff;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.admin.importer.DumpEntry;
import io.quorate.admin.undo.MutationFields;
import io.quorate.command.Formats;
import io.quorate.command.JsonOption;
import io.quorate.command.Terminal;
import io.quorate.core.data.Attributes;
import io.quorate.core.data.Key;
import java.io.IOException;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Prints a line for each key that differs, and counts the keys. */
final class DiffPrinter {
  private final Terminal terminal;
  private final JsonOption json;
  private long added;
  private long changed;
  private long removed;
  private long equal;

  DiffPrinter(Terminal terminal, JsonOption json) {
    this.terminal = terminal;
    this.json = json;
  }

  void compare(Key key, @Nullable DumpEntry before, @Nullable DumpEntry after) throws IOException {
    if (before == null) {
      added++;
      print("added", key, null, after);
    } else if (after == null) {
      removed++;
      print("removed", key, before, null);
    } else if (before.hasSameValue(after)) {
      equal++;
    } else {
      changed++;
      print("changed", key, before, after);
    }
  }

  boolean hasDifferences() {
    return added + changed + removed > 0;
  }

  /** Prints the counts on standard error. As with diff, equal sides print nothing. */
  void finish() throws IOException {
    terminal.out().flush();
    if (hasDifferences()) {
      terminal
          .err()
          .println(
              added
                  + " added, "
                  + changed
                  + " changed, "
                  + removed
                  + " removed, "
                  + equal
                  + " equal");
    } else if (equal == 0) {
      terminal.err().println("warning: neither side has any such keys; check --prefix");
    }
  }

  private void print(String change, Key key, @Nullable DumpEntry before, @Nullable DumpEntry after)
      throws IOException {
    if (!json.isSet()) {
      terminal.println(line(change, key, before, after));
      return;
    }
    terminal.printJson(
        out -> {
          out.writeStringField("change", change);
          out.writeStringField("key", key.toString());
          writeSide(out, "old", before);
          writeSide(out, "new", after);
        });
  }

  private static String line(
      String change, Key key, @Nullable DumpEntry before, @Nullable DumpEntry after) {
    StringJoiner line = new StringJoiner("\t").add(change).add(Formats.visible(key.toString()));
    if (before != null) {
      line.add(Formats.visible(before.value()));
    }
    if (after != null) {
      line.add(Formats.visible(after.value()));
    }
    if (before != null && after != null && !before.hasSameLifetime(after)) {
      line.add(lifetime(before)).add(lifetime(after));
    }
    return line.toString();
  }

  private static String lifetime(DumpEntry entry) {
    Attributes lifetime = entry.toMutation().attributes();
    if (lifetime.lease() != null) {
      return "lease " + Formats.visible(entry.lease());
    }
    if (lifetime.graceMillis() != 0) {
      return "expiring, grace " + lifetime.graceMillis() + "ms";
    }
    return lifetime.expiresAtMillis() == 0 ? "permanent" : "expiring";
  }

  private static void writeSide(JsonGenerator out, String name, @Nullable DumpEntry entry)
      throws IOException {
    if (entry == null) {
      out.writeNullField(name);
      return;
    }
    out.writeObjectFieldStart(name);
    MutationFields.writeValue(out, entry.toMutation());
    out.writeEndObject();
  }
}
