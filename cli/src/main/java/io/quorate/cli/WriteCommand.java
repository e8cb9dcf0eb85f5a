package io.quorate.cli;

import io.quorate.client.WriteResult;
import io.quorate.command.ClientCommand;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** A command that writes. */
abstract class WriteCommand extends ClientCommand {
  @Mixin WriteQuorumOptions quorum = new WriteQuorumOptions();

  /** A write is applied before its result is printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return brokenPipe ? ExitStatus.OK : ExitStatus.UNKNOWN_OUTCOME;
  }

  /** Prints the revision of a write. */
  final int print(Terminal terminal, String key, WriteResult result) throws IOException {
    json.print(
        terminal,
        result.revision().toString(),
        out -> {
          out.writeStringField("key", key);
          Formats.writeRevision(out, result.revision());
          out.writeNumberField("acks", result.acks());
          out.writeNumberField("required", result.required());
        });
    return ExitStatus.OK;
  }
}
