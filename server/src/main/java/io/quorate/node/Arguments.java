package io.quorate.node;

import io.quorate.node.config.OneLine;
import io.quorate.node.config.Variable;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.ParameterException;

/** The command line. Without a command it runs a node. */
@Command(
    name = "java -jar server.jar",
    mixinStandardHelpOptions = true,
    versionProvider = Arguments.Version.class,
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
final class Arguments implements Callable<Integer> {

  /** {@code ./quorate} sets this variable to the command name that the user typed. */
  private static final String TYPED = "QUORATE_COMMAND";

  private Arguments() {}

  /** Runs the command in the arguments, and returns the exit status. */
  static int execute(String[] arguments) {
    return line().execute(arguments);
  }

  static CommandLine line() {
    CommandLine line = new CommandLine(new Arguments());
    String typed = System.getenv(TYPED);
    if (typed != null && !typed.isBlank()) {
      line.setCommandName(typed);
    }
    line.setParameterExceptionHandler(Arguments::refuse);
    line.getHelpSectionMap()
        .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER, help -> variables());
    return line;
  }

  private static int refuse(ParameterException wrong, String[] arguments) {
    CommandLine line = wrong.getCommandLine();
    PrintWriter err = line.getErr();
    err.println(
        OneLine.of(String.valueOf(wrong.getMessage()))
            + (line.getParent() == null
                ? "; takes a command, --help, --version and environment variables (see --help)"
                : "; see " + line.getCommandSpec().qualifiedName() + " --help"));
    return NodeRun.EXIT_BAD_INPUT;
  }

  private static String variables() {
    StringBuilder text = new StringBuilder("\nEnvironment variables:\n");
    for (Variable variable : Variable.values()) {
      text.append(
          String.format(
              Locale.ROOT,
              "  %-23s %s%n  %-23s takes %s; default %s%n",
              variable.name(),
              variable.meaning,
              "",
              variable.takes,
              variable.preset));
    }
    return text.toString();
  }

  @Override
  public Integer call() throws InterruptedException {
    return NodeRun.untilStopped();
  }

  static final class Version implements CommandLine.IVersionProvider {
    @Override
    public String[] getVersion() {
      String version = Main.class.getPackage().getImplementationVersion();
      return new String[] {"quorate " + (version == null ? "unpackaged" : version)};
    }
  }
}
