package io.quorate.loadgen.grader.compose;

import io.quorate.charts.EnumNames;
import io.quorate.charts.json.Json;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.verdict.Guess;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The text of a derived target file, in which the student's own settings take precedence. */
final class TargetText {
  /** The settings that name neither a command nor an address on this machine. */
  private static final List<String> ADOPTED =
      List.of(
          "write",
          "write.success",
          "read",
          "read.value",
          "follower.read",
          "follower.read.value",
          "delete",
          "quorum.request",
          "header",
          "startup",
          "settle",
          "outage",
          "note");

  final List<String> comments = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private final Set<String> adopted = new LinkedHashSet<>();

  TargetText(String heading) {
    text.append("# " + heading + "; docs/learn/target.md explains the settings.\n");
  }

  void adopt(Corrections own) {
    for (String name : ADOPTED) {
      for (String value : own.values(name)) {
        // The search for routes tries an example first.
        if (!(List.of("write", "read").contains(name) && Corrections.isExample(value))) {
          text.append(name + " = " + value + "\n");
          adopted.add(name);
        }
      }
    }
    if (!adopted.isEmpty()) {
      comment(
          "From the store's own " + TargetDraft.TARGET + ": " + String.join(", ", adopted) + ".");
    }
    // An unverified delay is not adopted, and is derived again.
    for (Guess guess : List.of(Guess.ROLES, Guess.ROUTES, Guess.QUORUM)) {
      if (own.doubts(guess)) {
        doubt(guess, "the store's own target file has unverified = " + EnumNames.of(guess) + ".");
      }
    }
  }

  void note(String sentence) {
    text.append("note = " + sentence + "\n");
  }

  boolean isAdopted(String name) {
    return adopted.contains(name);
  }

  void paragraph() {
    text.append('\n');
  }

  void comment(String line) {
    String printable = line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    comments.add(printable);
    text.append("# " + printable + "\n");
  }

  /** Marks a guess on which no verdict may fail. */
  void doubt(Guess guess, String reason) {
    comment(TargetDraft.CHECK + reason);
    set("unverified", EnumNames.of(guess));
  }

  void set(String name, String value) {
    if (!isAdopted(name)) {
      text.append(name + " = " + value + "\n");
    }
  }

  /** Sets plain words, or a JSON list whose escapes the target file's reader leaves as they are. */
  void set(String name, List<String> command) {
    boolean plain = command.stream().allMatch(word -> word.matches("[\\w=./{}+-]+"));
    set(
        name,
        plain
            ? String.join(" ", command)
            : Json.compact(command)
                .chars()
                .mapToObj(TargetText::ascii)
                .collect(Collectors.joining()));
  }

  private static String ascii(int unit) {
    return unit <= '~' ? Character.toString(unit) : String.format(Locale.ROOT, "\\u%04x", unit);
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
