package io.quorate.command;

import io.quorate.client.WriteResult;
import java.io.IOException;
import picocli.CommandLine.Mixin;

/** A command that writes. */
public abstract class WriteCommand extends ClientCommand {
  /** No node accepts more, whatever its {@code MAX_VALUE_BYTES}. */
  private static final int MAX_INPUT_BYTES = 16 << 20;

  @Mixin protected WriteQuorumOptions quorum = new WriteQuorumOptions();

  /** A write is applied before its result is printed. */
  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return brokenPipe ? ExitStatus.OK : ExitStatus.UNKNOWN_OUTCOME;
  }

  protected static byte[] readInput(Terminal terminal) throws CommandException {
    byte[] bytes;
    try {
      bytes = terminal.in().readNBytes(MAX_INPUT_BYTES + 1);
    } catch (IOException unreadable) {
      throw CommandException.badUsage(
          "standard input cannot be read: "
              + unreadable.getMessage()
              + "; redirect it from a file");
    }
    if (bytes.length > MAX_INPUT_BYTES) {
      throw CommandException.badUsage("standard input has more than 16 MiB; split it");
    }
    return bytes;
  }

  /** Prints the revision of a write. */
  protected final int print(Terminal terminal, String key, WriteResult result) throws IOException {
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
