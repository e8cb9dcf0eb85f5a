package io.quorate.command;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Builds a command that a user can paste into a shell. */
public final class ShellWords {
  private static final Pattern PLAIN =
      Pattern.compile("[A-Za-z0-9_@%+:,./-][A-Za-z0-9_@%+=:,./-]*");

  private ShellWords() {}

  /** The options that the user has given, with their values, except those with these names. */
  public static List<String> optionsExcept(ParseResult parsed, Set<String> omitted) {
    List<String> words = new ArrayList<>();
    for (OptionSpec option : parsed.matchedOptionsSet()) {
      String name = option.longestName();
      if (omitted.contains(name)) {
        continue;
      }
      if (option.arity().max() == 0) {
        words.add(name);
      } else if (option.arity().max() > 1) {
        words.add(name);
        words.addAll(option.originalStringValues());
      } else {
        option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
      }
    }
    return words;
  }

  /**
   * A command with one argument.
   *
   * @param program already as a shell takes it
   */
  public static String command(String program, String name, String argument, List<String> options) {
    List<String> words = new ArrayList<>(options);
    if (argument.startsWith("-")) {
      words.addAll(List.of("--", argument));
    } else {
      words.add(0, argument);
    }
    return words.stream()
        .map(ShellWords::quoted)
        .collect(Collectors.joining(" ", program + " " + name + " ", ""));
  }

  public static String quoted(String word) {
    if (PLAIN.matcher(word).matches()) {
      return word;
    }
    if (Formats.visible(word).equals(word.replace("\\", "\\\\"))) {
      return "'" + word.replace("'", "'\\''") + "'";
    }
    // Control characters must not reach the terminal.
    return "$'"
        + HexFormat.of().withPrefix("\\x").formatHex(word.getBytes(StandardCharsets.UTF_8))
        + "'";
  }
}
