package io.quorate.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Prints keys with their values and expiry times as JSON Lines, for import. While writes go on,"
            + " the lines may reflect different moments. To save all data as of one moment, use backup.")
final class ExportCommand extends ClientCommand {
  private static final String INCOMPLETE = "{\"incomplete\":true}";
  private static final JsonFactory JSON =
      new JsonFactoryBuilder()
          // PowerShell decodes redirected output in the console's code page, which only ASCII
          // survives.
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .rootValueSeparator("")
          .build();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  private boolean printedAny;

  /** A pipe hides the exit status, so a failed export ends in a line that import refuses. */
  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    try {
      return super.run(terminal);
    } catch (CommandException failed) {
      if (!printedAny) {
        terminal.println(INCOMPLETE); // release 1.1 would import a lone line as a key
      }
      terminal.println(INCOMPLETE);
      throw failed;
    }
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws IOException {
    try (JsonGenerator out = JSON.createGenerator(terminal.out())) {
      for (KeyValue entry : client.list(prefix)) {
        out.writeStartObject();
        out.writeStringField("key", entry.key());
        Formats.writeValue(out, entry.value());
        Formats.writeLifetime(out, entry);
        out.writeEndObject();
        out.writeRaw('\n');
        printedAny = true;
      }
    }
    return ExitStatus.OK;
  }
}
