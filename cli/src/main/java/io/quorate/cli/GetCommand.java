package io.quorate.cli;

import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.client.call.ErrorCodes;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Prints the exact bytes of a value. On a terminal, control characters are escaped.")
final class GetCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    KeyValue entry =
        client
            .get(key)
            .orElseThrow(
                () ->
                    new CommandException(
                        ExitStatus.NOT_FOUND,
                        "there is no key " + Formats.visible(key),
                        ErrorCodes.NO_SUCH_KEY));
    if (json.isSet()) {
      terminal.printJson(out -> Formats.writeEntry(out, entry, true));
    } else {
      terminal.printValue(entry.value());
    }
    return ExitStatus.OK;
  }
}
