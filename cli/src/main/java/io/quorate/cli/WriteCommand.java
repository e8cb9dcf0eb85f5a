package io.quorate.cli;

import io.quorate.client.Quorum;
import io.quorate.client.WriteResult;
import java.io.IOException;
import picocli.CommandLine.Option;

/** A command that writes. */
abstract class WriteCommand extends ClientCommand {
  @Option(
      names = {"-w", "--w"},
      paramLabel = "W",
      description =
          "how many followers must have the write: a number, majority or all (default: the cluster's)")
  Quorum quorum = Quorum.DEFAULT;

  /** Prints the revision of a write. */
  final int print(Terminal terminal, String key, WriteResult result) throws IOException {
    if (json) {
      terminal.printJson(
          out -> {
            out.writeStringField("key", key);
            Formats.writeRevision(out, result.revision());
            out.writeNumberField("acks", result.acks());
            out.writeNumberField("required", result.required());
          });
    } else {
      terminal.println(result.revision().toString());
    }
    return ExitStatus.OK;
  }
}
