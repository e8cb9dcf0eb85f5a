package io.quorate.cli;

import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.Revision;
import io.quorate.client.UnknownOutcomeException;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Screen;
import io.quorate.command.ShellWords;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(description = "Deletes a key, whether or not it exists, and prints the revision.")
final class DeleteCommand extends WriteCommand {
  @Parameters(index = "0", paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Option(names = "--prefix", description = "delete all keys that begin with KEY, and say how many")
  private boolean prefix;

  @Option(
      names = "--if-match",
      paramLabel = "REVISION",
      description = "only if the key has this revision")
  private @Nullable Revision match;

  @Option(names = "--if-value", paramLabel = "TEXT", description = "only if the key has this value")
  private @Nullable String expected;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    if (expected != null && (prefix || match != null)) {
      throw CommandException.badUsage(
          "--if-value excludes --if-match and --prefix; give one of them");
    }
    if (!prefix) {
      Operation delete =
          expected == null ? Operation.delete(key) : Operation.delete(key).ifValue(expected);
      return print(
          terminal,
          key,
          client.write(match == null ? delete : delete.ifMatch(match), quorum.get()));
    }
    if (match != null) {
      throw CommandException.badUsage("--if-match is for one key; leave it out with --prefix");
    }
    Revision before = Screen.isAttached() ? client.page(key, "", 1, false).revision() : null;
    long deleted;
    try {
      deleted = client.deletePrefix(key, quorum.get());
    } catch (UnknownOutcomeException midway) {
      printWayBack(before, terminal);
      throw midway;
    }
    String text = "deleted " + deleted + (deleted == 1 ? " key" : " keys");
    json.print(terminal, text, out -> out.writeNumberField("deleted", deleted));
    if (deleted > 0) {
      printWayBack(before, terminal);
    }
    return ExitStatus.OK;
  }

  private void printWayBack(@Nullable Revision before, Terminal terminal) throws IOException {
    if (before == null) {
      return;
    }
    List<String> options =
        ShellWords.optionsExcept(spec.commandLine().getParseResult(), Set.of("--prefix", "--json"));
    options.addAll(List.of("--at", before.toString()));
    terminal.out().flush();
    terminal
        .err()
        .println(
            "to go back: "
                + ShellWords.command(terminal.program(), "revert", key, options)
                + "\nfor values that were not written recently, add --from with a backup, and keep --at");
  }
}
