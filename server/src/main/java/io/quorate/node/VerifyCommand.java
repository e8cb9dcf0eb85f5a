package io.quorate.node;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.log.Verify;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Checks a data directory or a snapshot file without a node. */
@Command(
    description =
        "Checks the data directory of a stopped node, or a snapshot file. Changes nothing."
            + " Exit status: 0 if a node can use it, 1 if not.")
final class VerifyCommand implements Subcommand {

  @Parameters(paramLabel = "PATH", description = "a data directory or a snapshot file")
  private Path path = Path.of("");

  @Override
  public int run(Terminal terminal) throws CommandException {
    if (!Files.isReadable(path)) {
      terminal
          .err()
          .println(
              "PATH: got \""
                  + path
                  + "\"; takes a data directory or a snapshot file that can be"
                  + " read");
      return ExitStatus.BAD_USAGE;
    }
    try {
      Verify.Finding finding = Verify.of(path);
      (finding.valid() ? terminal.printer() : terminal.err()).println(finding.text());
      return finding.valid() ? 0 : ExitStatus.FAILED;
    } catch (IOException failed) {
      terminal.err().println(path + " cannot be read: " + failed);
      return ExitStatus.FAILED;
    }
  }
}
