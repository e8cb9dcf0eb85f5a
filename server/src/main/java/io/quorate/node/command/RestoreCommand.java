package io.quorate.node.command;

import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.core.state.StateHead;
import io.quorate.log.DataDirectory;
import io.quorate.log.Restore;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryOwner;
import io.quorate.log.storage.FileFailure;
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
import picocli.CommandLine.Mixin;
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

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    Path to = directory != null ? directory : configuredDataDirectory(terminal);
    if (!file.equals(STANDARD_STREAM) && (!Files.isReadable(file) || Files.isDirectory(file))) {
      throw CommandException.badUsage(
          "FILE: got \"" + file + "\"; takes a snapshot file that can be read");
    }
    if (to == null) {
      throw CommandException.badUsage(
          "--data-dir: got nothing, and DATA_DIR is not set; takes a directory");
    }
    if (Environment.isUnexpanded(to)) {
      throw CommandException.badUsage(
          "--data-dir: got \"" + to + "\"; takes " + Environment.EXPANDED_PATH);
    }
    SnapshotFile.Summary summary;
    try {
      summary = restore(to, new SecureRandom().nextLong(), terminal);
    } catch (RefusedException | CorruptionException refused) {
      throw CommandException.failed("nothing was restored: " + refused.getMessage());
    } catch (IOException failed) {
      throw CommandException.failed("nothing was restored: " + FileFailure.describe(failed));
    }
    if (DirectoryOwner.differsFor(to.resolve(DataDirectory.IDENTITY))) {
      terminal
          .err()
          .println(
              "the files do not belong to the owner of "
                  + to
                  + ": chown them if the node runs as that user");
    }
    json.print(
        terminal,
        "restored " + describe(summary) + " to " + to,
        out -> {
          StateHead state = summary.head().state();
          out.writeStringField("data_dir", to.toString());
          out.writeNumberField("entries", summary.entries());
          out.writeNumberField("epoch", state.epochState().leadership().epoch());
          out.writeNumberField("version", state.lastVersion());
        });
    return ExitStatus.OK;
  }

  private SnapshotFile.Summary restore(Path to, long incarnation, Terminal terminal)
      throws RefusedException, CorruptionException, IOException {
    if (file.equals(STANDARD_STREAM)) {
      return Restore.fromStream(
          "standard input", Channels.newChannel(terminal.in()), to, incarnation);
    }
    if (Files.isRegularFile(file)) {
      return Restore.run(file, to, incarnation);
    }
    try (FileChannel pipe = FileChannel.open(file)) {
      return Restore.fromStream(file.toString(), pipe, to, incarnation);
    }
  }

  static @Nullable Path configuredDataDirectory(Terminal terminal) {
    return new Environment(terminal.variables()).get(Variable.DATA_DIR).map(Path::of).orElse(null);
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
