package io.quorate.command;

import java.util.List;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/**
 * Parses the arguments of one command, and refuses those that could be either data or a request for
 * help.
 */
final class ArgumentParser {
  private static final String DELIMITER_ADVICE = "; put -- before an argument that begins with -";

  private ArgumentParser() {}

  /**
   * Fills in the command's fields. Returns the command, or one that prints the requested help or
   * version.
   *
   * @param named false if the command runs as the default of its jar
   */
  static Subcommand parse(
      CommandTable.Entry entry,
      Subcommand command,
      boolean named,
      List<String> arguments,
      String program)
      throws CommandException {
    String typed = named ? String.join(" ", program, entry.name()) : program;
    CommandLine line = CommandTree.leaf(entry, command, typed);
    line.setExpandAtFiles(hasArgumentFile(line.getCommandSpec(), arguments));
    try {
      ParseResult parsed = line.parseArgs(arguments.toArray(new String[0]));
      if (!parsed.isUsageHelpRequested() && !parsed.isVersionHelpRequested()) {
        return command;
      }
      requireOnlyFlags(line, parsed);
    } catch (ParameterException invalid) {
      throw CommandException.badUsage(
          describe(invalid, named, arguments) + "; see " + typed + " --help");
    }
    String text =
        line.isUsageHelpRequested()
            ? HelpCommand.usage(line) + (named ? "" : "\n" + HelpCommand.summaries())
            : VersionCommand.release();
    return terminal -> {
      terminal.println(text);
      return ExitStatus.OK;
    };
  }

  /** Whether an argument such as {@code @flags.txt} is in a place where it cannot be data. */
  private static boolean hasArgumentFile(CommandSpec spec, List<String> arguments) {
    for (int i = 0; i < arguments.size(); i++) {
      if (arguments.get(i).startsWith("@")) {
        OptionSpec before = i == 0 ? null : spec.optionsMap().get(arguments.get(i - 1));
        return spec.positionalParameters().stream().allMatch(p -> p.paramLabel().contains("URL"))
            && (before == null || before.arity().max() == 0);
      }
    }
    return false;
  }

  /** Picocli ignores all mistakes once it has seen -h, even as the start of -hello. */
  private static void requireOnlyFlags(CommandLine line, ParseResult parsed) {
    if (!parsed.unmatched().isEmpty() || !parsed.matchedPositionals().isEmpty()) {
      String flag = parsed.isUsageHelpRequested() ? "-h (--help)" : "-V (--version)";
      throw new ParameterException(
          line,
          "nothing was done, because " + flag + " came with other arguments" + DELIMITER_ADVICE);
    }
  }

  private static String describe(
      ParameterException invalid, boolean named, List<String> arguments) {
    List<String> unmatched =
        invalid instanceof UnmatchedArgumentException unknown
            ? unknown.getUnmatched()
            : invalid.getCommandLine().getUnmatchedArguments();
    for (String word : unmatched) {
      if (!named && CommandTable.find(word) != null) {
        return arguments.get(0) + ": got it before '" + word + "'; put it after the command";
      }
    }
    if (unmatched.isEmpty() || !unmatched.get(0).startsWith("-")) {
      return String.valueOf(invalid.getMessage());
    }
    CommandLine line = invalid.getCommandLine();
    // Of -hello, picocli reports only what follows the flag -h.
    String rest = unmatched.get(0);
    String option =
        arguments.stream()
            .filter(word -> word.matches("-[hV]*" + Pattern.quote(rest.substring(1))))
            .findFirst()
            .orElse(rest);
    boolean mayBeData = !line.getCommandSpec().positionalParameters().isEmpty();
    return "Unknown option: '"
        + option
        + "'"
        + suggestion(line, option)
        + (mayBeData ? DELIMITER_ADVICE : "");
  }

  /** Such as {@code " (did you mean status?)"}; empty if picocli finds nothing similar. */
  static String suggestion(CommandLine line, String typed) {
    // One shared pair of letters is enough for picocli, which would suggest delete for gte.
    List<String> similar =
        new UnmatchedArgumentException(line, List.of(typed))
            .getSuggestions().stream()
                .filter(name -> name.regionMatches(/* ignoreCase= */ true, 0, typed, 0, 1))
                .toList();
    return similar.isEmpty() ? "" : " (did you mean " + String.join(" or ", similar) + "?)";
  }
}
