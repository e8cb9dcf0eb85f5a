package io.quorate.loadgen;

import io.quorate.loadgen.client.CommandException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine;

/** Runs the command that the user typed, and reports each error in one line. */
public final class CommandRunner {
  private static final int USAGE_WIDTH = 100;

  private CommandRunner() {}

  /**
   * Runs the command that {@code args} name. Returns its own exit status, that of a {@link
   * CommandException}, or {@link CommandException#BAD_INPUT} for unknown flags.
   *
   * @param commands the commands; {@code --help} is added to all of them
   * @param out where help goes
   * @param err where the error line goes
   */
  public static int run(CommandLine commands, String[] args, PrintStream out, PrintStream err) {
    commands
        .setOut(new PrintWriter(out, true, StandardCharsets.UTF_8))
        .setUsageHelpWidth(USAGE_WIDTH)
        .setExecutionStrategy(CommandRunner::execute)
        .setExecutionExceptionHandler((thrown, command, parsed) -> reportFailure(thrown, err))
        .setParameterExceptionHandler(
            (invalid, arguments) -> {
              String command = invalid.getCommandLine().getCommandSpec().qualifiedName();
              err.println(oneLine(invalid) + "; " + command + " --help lists all flags");
              return CommandException.BAD_INPUT;
            });
    addHelp(commands);
    commands.getSubcommands().values().forEach(CommandRunner::addHelp);
    return commands.execute(args);
  }

  private static void addHelp(CommandLine command) {
    command
        .getCommandSpec()
        .addOption(
            CommandLine.Model.OptionSpec.builder("-h", "--help")
                .usageHelp(true)
                .description("print this help")
                .build());
  }

  private static int execute(CommandLine.ParseResult parsed) {
    if (parsed.hasSubcommand() && !parsed.matchedOptions().isEmpty()) {
      String flag = parsed.matchedOptions().get(0).longestName();
      throw new CommandLine.ParameterException(
          parsed.commandSpec().commandLine(),
          flag
              + ": got it before '"
              + parsed.subcommand().commandSpec().name()
              + "'; put it after the command");
    }
    return new CommandLine.RunLast().execute(parsed);
  }

  private static int reportFailure(Exception thrown, PrintStream err) throws Exception {
    if (thrown instanceof CommandException failure) {
      err.println(failure.line());
      return failure.exitStatus();
    }
    throw thrown;
  }

  private static String oneLine(CommandLine.ParameterException invalid) {
    return String.valueOf(invalid.getMessage()).replaceAll("\\s+", " ");
  }
}
