package io.quorate.command;

import java.io.IOException;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.Parameters;

@Command(description = "Lists the commands, or explains the one that follows.")
final class HelpCommand implements Subcommand {
  @Parameters(arity = "0..1", paramLabel = "COMMAND", description = "the command to explain")
  private @Nullable String name;

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    String program = terminal.program();
    if (name == null) {
      terminal.println("usage: " + program + " COMMAND [FLAGS]\n" + summaries());
    } else {
      CommandTable.Entry entry = CommandTable.require(name, terminal);
      terminal.println(usage(CommandTree.leaf(entry, entry.create(), program + " " + name)));
    }
    return ExitStatus.OK;
  }

  static String usage(CommandLine line) {
    return line.getUsageMessage(Help.Ansi.OFF).stripTrailing();
  }

  /** The first sentence about each command of this jar, under the headings of the table. */
  static String summaries() {
    StringBuilder text = new StringBuilder();
    String heading = "";
    for (CommandTable.Entry entry : CommandTable.available()) {
      if (!entry.heading().equals(heading)) {
        heading = entry.heading();
        text.append('\n').append(heading).append(":\n");
      }
      String description = entry.create().getClass().getAnnotation(Command.class).description()[0];
      text.append(
          String.format(
              Locale.ROOT, "  %-11s %s\n", entry.name(), description.split("[.:]( |$)", 2)[0]));
    }
    return text.toString().stripTrailing();
  }
}
