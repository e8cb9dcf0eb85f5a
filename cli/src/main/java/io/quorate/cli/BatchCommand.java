package io.quorate.cli;

import io.quorate.client.ConditionFailedException;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.command.TextInput;
import io.quorate.command.WriteCommand;
import java.io.IOException;
import picocli.CommandLine.Command;

@Command(
    description =
        "Runs the JSON batch on standard input as one transaction. Prints the response as JSON."
            + " A batch is an array of items, such as [{\"op\":\"add\",\"key\":\"n\",\"amount\":5}], whose op is put, delete, check, get or add.")
final class BatchCommand extends WriteCommand {
  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    String items;
    try {
      items = TextInput.of(readInput(terminal)).exactText();
    } catch (TextInput.NotTextException invalid) {
      throw CommandException.badUsage("standard input " + invalid.getMessage());
    }
    if (items.isBlank()) {
      throw CommandException.badUsage("standard input is empty; pass a JSON array of items");
    }
    try {
      terminal.println(client.executeJson(items, quorum.get()).strip());
    } catch (ConditionFailedException failed) {
      throw CommandException.of(
          ExitStatus.CONDITION_FAILED,
          "item " + (failed.index() + 1) + ": " + failed.getMessage(),
          failed);
    }
    return ExitStatus.OK;
  }
}
