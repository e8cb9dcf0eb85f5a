package io.quorate.checker.compose;

import io.quorate.charts.EnumNames;
import io.quorate.charts.json.Json;
import io.quorate.checker.external.SettingsFile;
import io.quorate.checker.external.TargetFile;
import io.quorate.checker.verdict.Guess;
import java.util.ArrayList;
import java.util.HashSet;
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
          "quorum.request",
          "header",
          "startup",
          "settle");

  final List<String> comments = new ArrayList<>();
  private final StringBuilder text =
      new StringBuilder(
          "# Written by quorate target; docs/learn/target.md explains the settings.\n");
  private final Set<String> adopted = new HashSet<>();

  void adopt(SettingsFile own) {
    comment("From the store's own " + TargetDraft.TARGET + ":");
    for (String name : ADOPTED) {
      for (String value : own.values(name)) {
        // A draft for a stopped store has the examples. If they are right, they are found again.
        if (!value.equals(TargetFile.WRITE_EXAMPLE) && !value.equals(TargetFile.READ_EXAMPLE)) {
          text.append(name + " = " + value + "\n");
          adopted.add(name);
        }
      }
    }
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
