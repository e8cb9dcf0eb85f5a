package io.quorate.node;

import io.quorate.command.ExitStatus;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.logging.StandardError;
import io.quorate.node.config.Variable;
import io.quorate.process.Fatal;
import java.util.Locale;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import picocli.CommandLine.Command;

@Command(description = "Runs one node, configured by environment variables, until SIGTERM.")
final class NodeCommand implements Subcommand {
  @Override
  public int run(Terminal terminal) {
    Fatal.ownProcess();
    try {
      return NodeLauncher.runUntilStopped();
    } catch (Throwable bug) {
      Fatal.check(bug);
      LoggerFactory.getLogger(Main.class).error("the node failed", bug);
      return ExitStatus.FAILED;
    } finally {
      StandardError.INSTANCE.drain();
    }
  }

  @Override
  public void configure(CommandLine line) {
    line.getHelpSectionMap()
        .put(CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER, help -> variablesHelp());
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
}
