package io.quorate.node;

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
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a data directory from a snapshot file. */
@Command(
    name = "restore",
    mixinStandardHelpOptions = true,
    description = {
      "Creates a data directory from a snapshot file, as GET /v1/snapshot returns it.",
      "Nodes restored from the same file form a new cluster."
    })
final class RestoreCommand implements Callable<Integer> {

  static final Path STANDARD_STREAM = Path.of("-");

  @Spec private CommandSpec spec = CommandSpec.create();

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
  public Integer call() {
    CommandLine line = spec.commandLine();
    Path to = directory != null ? directory : configuredDataDirectory();
    if (!file.equals(STANDARD_STREAM) && (!Files.isReadable(file) || Files.isDirectory(file))) {
      line.getErr().println("FILE: got \"" + file + "\"; takes a snapshot file that can be read");
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    if (to == null) {
      line.getErr().println("--data-dir: got nothing, and DATA_DIR is not set; takes a directory");
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    if (Environment.isUnexpanded(to)) {
      line.getErr().println("--data-dir: got \"" + to + "\"; takes " + Environment.EXPANDED_PATH);
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    try {
      SnapshotFile.Summary summary = restore(to, new SecureRandom().nextLong());
      line.getOut().println("restored " + describe(summary) + " to " + to);
      return 0;
    } catch (RefusedException | CorruptionException refused) {
      line.getErr().println("nothing was restored: " + refused.getMessage());
      return NodeLauncher.EXIT_FAILED;
    } catch (IOException failed) {
      line.getErr().println("nothing was restored: " + FileFailure.describe(failed));
      return NodeLauncher.EXIT_FAILED;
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
