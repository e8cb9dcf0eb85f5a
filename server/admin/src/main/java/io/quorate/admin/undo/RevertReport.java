package io.quorate.admin.undo;

import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Progress;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Prints a line for each key of a revert, and counts the outcomes. */
final class RevertReport {
  private static final int EXCERPT_CHARS = 60;

  /** The command that makes the changes, with its words for the report. */
  enum Subject {
    REVERT("revert", "unreverted"),
    IMPORT("import", "different from the input");

    private final String noun;
    private final String leftState;

    Subject(String noun, String leftState) {
      this.noun = noun;
      this.leftState = leftState;
    }
  }

  private final Subject subject;
  private final LinePrinter printer;
  private final Progress progress;
  private final Map<Outcome, Long> counts = new EnumMap<>(Outcome.class);

  /** The keys that the revert should have changed, and has not. */
  private long left;

  RevertReport(Subject subject, LinePrinter printer, Progress progress) {
    this.subject = subject;
    this.printer = printer;
    this.progress = progress;
  }

  String noun() {
    return subject.noun;
  }

  void add(Change change) throws IOException {
    add(change.key(), change.outcome(), change.target());
  }

  /** Counts a key that the revert is not meant to change, such as a lock. */
  void skip(Outcome reason) {
    counts.merge(reason, 1L, Long::sum);
  }

  /** Reports a key that the revert should change, and does not. */
  void leave(Key key, Outcome reason) throws IOException {
    left++;
    if (!reason.isSkip()) {
      add(key, reason, null);
      return;
    }
    skip(reason);
    progress.erase();
    printer.print(
        "left\t" + Formats.visible(key.toString()) + "\ta key " + reason.reason(),
        out -> {
          out.writeStringField("action", "left");
          out.writeStringField("key", key.toString());
          out.writeStringField("reason", reason.field());
        });
  }

  private void add(Key key, Outcome outcome, @Nullable Mutation target) throws IOException {
    counts.merge(outcome, 1L, Long::sum);
    byte[] value = target == null ? null : target.value();
    progress.erase();
    printer.print(
        outcome.action()
            + "\t"
            + Formats.visible(key.toString())
            + (value == null ? "" : "\t" + excerpt(value)),
        out -> {
          out.writeStringField("action", outcome.action());
          if (target == null) {
            out.writeStringField("key", key.toString());
          } else {
            MutationFields.write(out, target);
          }
        });
  }

  private static String excerpt(byte[] value) {
    String text = Formats.visible(value);
    if (text.codePointCount(0, text.length()) <= EXCERPT_CHARS) {
      return text;
    }
    return String.format(
        Locale.ROOT,
        "%s... (%d bytes)",
        text.substring(0, text.offsetByCodePoints(0, EXCERPT_CHARS)),
        value.length);
  }

  /**
   * Prints the summary, and returns the exit status.
   *
   * @param to the revision that the keys go back to; null for an undo file or an import
   * @param command applies a preview, or undoes the changes; may be empty
   */
  int finish(boolean applied, @Nullable Revision to, String command) throws IOException {
    String offered = changes() == 0 || command.isEmpty() ? null : command;
    String label = applied ? "\nto undo this: " : "\nto apply this: ";
    progress.erase();
    printer.print(
        summary(applied) + (offered == null ? "" : label + offered),
        out -> {
          out.writeStringField("revision", to == null ? null : to.toString());
          out.writeBooleanField("applied", applied);
          for (Outcome outcome : Outcome.values()) {
            out.writeNumberField(outcome.field(), count(outcome));
          }
          out.writeNumberField("left", left);
          out.writeStringField("command", offered);
        });
    return applied ? status() : ExitStatus.OK;
  }

  long count(Outcome outcome) {
    return counts.getOrDefault(outcome, 0L);
  }

  long changes() {
    return count(Outcome.CREATE) + count(Outcome.OVERWRITE) + count(Outcome.DELETE);
  }

  /** The exit status of a revert that has written all that it could. */
  private int status() {
    if (count(Outcome.CONFLICT) > 0) {
      return ExitStatus.CONDITION_FAILED;
    }
    return left > 0 ? ExitStatus.NOT_FOUND : ExitStatus.OK;
  }

  private String summary(boolean applied) {
    var text = new StringJoiner("\n");
    text.add(
        String.format(
            Locale.ROOT,
            "%s %s: %d created, %d overwritten, %d deleted",
            applied ? "changed" : "would change",
            keys(changes()),
            count(Outcome.CREATE),
            count(Outcome.OVERWRITE),
            count(Outcome.DELETE)));
    counts.forEach(
        (outcome, count) -> {
          if (!outcome.reason().isEmpty()) {
            text.add((applied ? "skipped " : "would skip ") + keys(count) + " " + outcome.reason());
          }
        });
    if (left > 0) {
      text.add(
          (applied ? "incomplete: left " : "would be incomplete: leaves ")
              + keys(left)
              + " "
              + subject.leftState);
    }
    return text.toString();
  }

  private static String keys(long count) {
    return count + (count == 1 ? " key" : " keys");
  }
}
