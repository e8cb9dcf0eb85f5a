package io.quorate.node;

import io.quorate.log.Verify;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Checks a data directory or a snapshot file without a node. */
@Command(
    name = "verify",
    mixinStandardHelpOptions = true,
    description =
        "Checks the data directory of a stopped node, or a snapshot file. Changes nothing."
            + " Exit status: 0 if a node can use it, 1 if not.")
final class VerifyCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "PATH", description = "a data directory or a snapshot file")
  private Path path = Path.of("");

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    if (!Files.isReadable(path)) {
      line.getErr()
          .println(
              "PATH: got \""
                  + path
                  + "\"; takes a data directory or a snapshot file that can be"
                  + " read");
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    try {
      Verify.Finding finding = Verify.of(path);
      (finding.valid() ? line.getOut() : line.getErr()).println(finding.text());
      return finding.valid() ? 0 : NodeLauncher.EXIT_FAILED;
    } catch (IOException failed) {
      line.getErr().println(path + " cannot be read: " + failed);
      return NodeLauncher.EXIT_FAILED;
    }
  }
}
