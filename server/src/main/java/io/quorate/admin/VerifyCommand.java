package io.quorate.admin;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.log.offline.Verify;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Checks a data directory or a snapshot file without a node. */
@Command(
    description =
        "Checks the data directory of a stopped node, or a snapshot file. Changes nothing."
            + " Exit status: 0 if a node can use it, 1 if not.")
final class VerifyCommand implements Subcommand {

  @Parameters(paramLabel = "PATH", description = "a data directory or a snapshot file")
  private Path path = Path.of("");

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    if (!Files.isReadable(path)) {
      throw CommandException.badUsage(
          "PATH: got \""
              + path
              + "\"; takes a data directory or a snapshot file that can be"
              + " read");
    }
    Verify.Finding finding;
    try {
      finding = Verify.of(path);
    } catch (IOException failed) {
      throw CommandException.failed(path + " cannot be read: " + FileFailure.describe(failed));
    }
    if (finding.valid() || json.isSet()) {
      json.print(
          terminal,
          finding.text(),
          out -> {
            out.writeBooleanField("valid", finding.valid());
            out.writeStringField("detail", finding.text());
          });
    }
    if (!finding.valid()) {
      throw CommandException.failed(finding.text());
    }
    return ExitStatus.OK;
  }
}
