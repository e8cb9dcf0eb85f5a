package io.quorate.node;

import io.quorate.node.config.OneLine;
import io.quorate.node.config.Variable;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** The root of the command line. Without a subcommand, the process runs a node. */
@Command(
    name = "java -jar server.jar",
    mixinStandardHelpOptions = true,
    versionProvider = RootCommand.Version.class,
    description = "Runs one Quorate node, leader or follower, until SIGTERM.",
    subcommands = {
      BackupCommand.class,
      RestoreCommand.class,
      VerifyCommand.class,
      TokenCommand.class,
      PromoteCommand.class,
      SwitchoverCommand.class,
      MembersCommand.class
    })
final class RootCommand implements Callable<Integer> {

  /** {@code ./quorate} sets this variable to the command name that the user typed. */
  private static final String COMMAND_NAME_VARIABLE = "QUORATE_COMMAND";

  private RootCommand() {}

  /** Runs the command in the arguments, and returns the exit status. */
  static int execute(String[] arguments) {
    return commandLine().execute(arguments);
  }

  static CommandLine commandLine() {
    CommandLine line = new CommandLine(new RootCommand());
    String typed = System.getenv(COMMAND_NAME_VARIABLE);
    if (typed != null && !typed.isBlank()) {
      line.setCommandName(typed);
    }
    line.setParameterExceptionHandler(RootCommand::reportUsageError);
    line.getHelpSectionMap()
        .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER, help -> variablesHelp());
    return line;
  }

  private static int reportUsageError(ParameterException invalid, String[] arguments) {
    CommandLine line = invalid.getCommandLine();
    PrintWriter err = line.getErr();
    err.println(
        OneLine.of(String.valueOf(invalid.getMessage()))
            + (line.getParent() == null
                ? "; takes a command, --help, --version and environment variables (see --help)"
                : "; see " + line.getCommandSpec().qualifiedName() + " --help"));
    return NodeLauncher.EXIT_BAD_INPUT;
  }

  private static String variablesHelp() {
    StringBuilder text = new StringBuilder("\nEnvironment variables:\n");
    for (Variable variable : Variable.values()) {
      text.append(
          String.format(
              Locale.ROOT,
              "  %-23s %s%n  %-23s takes %s; default %s%n",
              variable.name(),
              variable.description,
              "",
              variable.accepts,
              variable.defaultValue));
    }
    return text.toString();
  }

  @Override
  public Integer call() throws InterruptedException {
    return NodeLauncher.runUntilStopped();
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"quorate " + (version == null ? "unpackaged" : version)};
    }
  }
}
