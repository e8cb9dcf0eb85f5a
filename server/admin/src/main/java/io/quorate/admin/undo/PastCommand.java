package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that reads the past from a backup, from the nodes, or from both. */
abstract class PastCommand extends ClientCommand {
  @Option(
      names = "--from",
      paramLabel = "PATH",
      description =
          "the folder of backup --follow, or a backup file (default: only the writes that the"
              + " nodes still have)")
  private @Nullable Path from;

  @Spec private CommandSpec spec = CommandSpec.create();

  final boolean hasBackup() {
    return from != null;
  }

  final Timeline openBackup() throws CommandException {
    return from == null ? Timeline.EMPTY : Timeline.open("--from", from);
  }

  final Cluster connect(Terminal terminal) throws CommandException {
    return new Cluster(cluster.urls(terminal), credentials(terminal), timeout());
  }

  final LinePrinter printer(Terminal terminal) {
    return (text, fields) -> json.print(terminal, text, fields);
  }

  final OfferedCommands offered(Terminal terminal, Selection keys) {
    return new OfferedCommands(terminal.program(), keys, spec.commandLine().getParseResult());
  }

  /** Prints a line on standard error, in its place among those on standard output. */
  static void note(Terminal terminal, String line) throws IOException {
    terminal.out().flush();
    terminal.err().println(line);
  }
}
