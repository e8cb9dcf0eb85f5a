package io.quorate.node;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.core.state.StateHead;
import io.quorate.log.Restore;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.RefusedException;
import io.quorate.node.config.Environment;
import io.quorate.node.config.Variable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a data directory from a snapshot file. */
@Command(
    description = {
      "Creates a data directory from a snapshot file, as GET /v1/snapshot returns it.",
      "Nodes restored from the same file form a new cluster."
    })
final class RestoreCommand implements Subcommand {

  static final Path STANDARD_STREAM = Path.of("-");

  @Parameters(
      paramLabel = "FILE",
      description = "the snapshot file or a pipe, or - for standard input")
  private Path file = Path.of("");

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "the directory to create; it must be empty or not exist yet. Default: DATA_DIR, if"
              + " it is set")
  private @Nullable Path directory;

  @Override
  public int run(Terminal terminal) throws CommandException {
    Path to = directory != null ? directory : configuredDataDirectory();
    if (!file.equals(STANDARD_STREAM) && (!Files.isReadable(file) || Files.isDirectory(file))) {
      terminal.err().println("FILE: got \"" + file + "\"; takes a snapshot file that can be read");
      return ExitStatus.BAD_USAGE;
    }
    if (to == null) {
      terminal.err().println("--data-dir: got nothing, and DATA_DIR is not set; takes a directory");
      return ExitStatus.BAD_USAGE;
    }
    if (Environment.isUnexpanded(to)) {
      terminal.err().println("--data-dir: got \"" + to + "\"; takes " + Environment.EXPANDED_PATH);
      return ExitStatus.BAD_USAGE;
    }
    try {
      SnapshotFile.Summary summary = restore(to, new SecureRandom().nextLong());
      terminal.printer().println("restored " + describe(summary) + " to " + to);
      return 0;
    } catch (RefusedException | CorruptionException refused) {
      terminal.err().println("nothing was restored: " + refused.getMessage());
      return ExitStatus.FAILED;
    } catch (IOException failed) {
      terminal.err().println("nothing was restored: " + FileFailure.describe(failed));
      return ExitStatus.FAILED;
    }
  }

  private SnapshotFile.Summary restore(Path to, long incarnation)
      throws RefusedException, CorruptionException, IOException {
    if (file.equals(STANDARD_STREAM)) {
      return Restore.fromStream("standard input", Channels.newChannel(System.in), to, incarnation);
    }
    if (Files.isRegularFile(file)) {
      return Restore.run(file, to, incarnation);
    }
    try (FileChannel pipe = FileChannel.open(file)) {
      return Restore.fromStream(file.toString(), pipe, to, incarnation);
    }
  }

  static @Nullable Path configuredDataDirectory() {
    return new Environment(System.getenv()).get(Variable.DATA_DIR).map(Path::of).orElse(null);
  }

  static String describe(SnapshotFile.Summary summary) {
    StateHead state = summary.head().state();
    return summary.entries()
        + " entries, through version "
        + state.lastVersion()
        + " of epoch "
        + state.epochState().leadership().epoch();
  }
}
