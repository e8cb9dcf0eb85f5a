package io.quorate.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.log.OfflineBackup;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.OwnerOnly;
import io.quorate.log.storage.RefusedException;
import io.quorate.log.storage.SavedFile;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Creates a snapshot file from the data directory of a stopped node. */
@Command(
    name = "backup",
    mixinStandardHelpOptions = true,
    description = {
      "Creates a snapshot file from the data directory of a stopped node.",
      "The snapshot lacks any writes that this node had not received."
    })
final class BackupCommand implements Callable<Integer> {

  @Spec private CommandSpec spec = CommandSpec.create();

  @Parameters(paramLabel = "FILE", description = "the file to create, or - for standard output")
  private Path file = Path.of("");

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description = "the node's directory. Default: DATA_DIR, if it is set")
  private @Nullable Path directory;

  @Override
  public Integer call() {
    CommandLine line = spec.commandLine();
    Path from = directory != null ? directory : RestoreCommand.configuredDataDirectory();
    if (from == null || !Files.isDirectory(from)) {
      String got = from == null ? "nothing, and DATA_DIR is not set" : "\"" + from + "\"";
      line.getErr().println("--data-dir: got " + got + "; takes a node's data directory");
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    boolean piped = file.equals(RestoreCommand.STANDARD_STREAM);
    if (!piped && Files.exists(file)) {
      line.getErr().println("FILE: \"" + file + "\" exists; takes a file that does not exist yet");
      return NodeLauncher.EXIT_BAD_INPUT;
    }
    try {
      OfflineBackup backup = OfflineBackup.read(from);
      SnapshotFile.Summary summary = piped ? stream(backup) : save(backup);
      (piped ? line.getErr() : line.getOut())
          .println("saved " + RestoreCommand.describe(summary) + (piped ? "" : " to " + file));
      return 0;
    } catch (RefusedException | CorruptionException refused) {
      line.getErr().println("no backup was made: " + refused.getMessage());
    } catch (IOException failed) {
      line.getErr().println("no backup was made: " + FileFailure.describe(failed));
    }
    return NodeLauncher.EXIT_FAILED;
  }

  private static SnapshotFile.Summary stream(OfflineBackup backup) throws IOException {
    SnapshotFile.Summary summary =
        backup.writeTo(new FileOutputStream(FileDescriptor.out).getChannel());
    SavedFile.fsyncStandardOutput();
    return summary;
  }

  /** Writes a temporary file, fsyncs it and renames it, so that the target is never partial. */
  private SnapshotFile.Summary save(OfflineBackup backup) throws IOException {
    Path partial = file.resolveSibling(file.getFileName() + ".unfinished");
    try {
      SnapshotFile.Summary summary;
      try (FileChannel out = OwnerOnly.open(partial, CREATE, TRUNCATE_EXISTING, WRITE)) {
        summary = backup.writeTo(out);
        out.force(true);
      }
      Files.move(partial, file);
      SavedFile.fsync(file);
      return summary;
    } finally {
      Files.deleteIfExists(partial);
    }
  }
}
