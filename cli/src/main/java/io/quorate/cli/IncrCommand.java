package io.quorate.cli;

import io.quorate.client.Operation;
import io.quorate.client.QuorateClient;
import io.quorate.client.call.ErrorCodes;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import io.quorate.command.WriteCommand;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Adds to an integer, and prints the sum. An absent key counts as 0. Keeps the time to live; loses no update.")
final class IncrCommand extends WriteCommand {
  @Parameters(index = "0", paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "N",
      description = "may be negative (default: 1)")
  private long amount = 1;

  @Option(
      names = "--ttl-if-new",
      paramLabel = "TIME",
      description = "if the key does not exist, delete the new counter after this time")
  private @Nullable String ttlIfNew;

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    long sum;
    try {
      sum = add(client);
    } catch (NumberFormatException | ArithmeticException notAnInteger) {
      throw new CommandException(
          ExitStatus.FAILED,
          "the value of "
              + Formats.visible(key)
              + ", or the sum, is not a 64-bit integer; put one, or use another key",
          notAnInteger instanceof ArithmeticException
              ? ErrorCodes.OVERFLOW
              : ErrorCodes.NOT_A_NUMBER);
    }
    json.print(
        terminal,
        Long.toString(sum),
        out -> {
          out.writeStringField("key", key);
          out.writeNumberField("value", sum);
        });
    return ExitStatus.OK;
  }

  private long add(QuorateClient client) throws CommandException {
    if (ttlIfNew == null) {
      return client.increment(key, amount, quorum.get());
    }
    Operation add = Operation.add(key, amount).ttlIfNew(Durations.parse(ttlIfNew));
    return client.execute(List.of(add), quorum.get()).sum(0);
  }
}
