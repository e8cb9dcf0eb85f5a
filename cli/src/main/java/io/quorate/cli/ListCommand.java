package io.quorate.cli;

import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = "Prints keys in byte order, one on each line. Control characters are escaped.")
final class ListCommand extends ClientCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  @Option(names = "--values", description = "also print each value, after a tab")
  private boolean values;

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws IOException {
    for (KeyValue entry : values ? client.list(prefix) : client.listKeys(prefix)) {
      if (json.isSet()) {
        terminal.printJson(out -> Formats.writeEntry(out, entry, values));
      } else {
        terminal.println(
            Formats.escaped(entry.key()) + (values ? "\t" + Formats.escaped(entry.value()) : ""));
      }
    }
    return ExitStatus.OK;
  }
}
