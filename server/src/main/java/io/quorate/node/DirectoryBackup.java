package io.quorate.node;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.TRUNCATE_EXISTING;
import static java.nio.file.StandardOpenOption.WRITE;

import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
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
import org.jspecify.annotations.Nullable;

/** Creates a snapshot file from the data directory of a stopped node. */
record DirectoryBackup(Path file, @Nullable Path directory) {
  int run(Terminal terminal) {
    Path from = directory != null ? directory : RestoreCommand.configuredDataDirectory();
    if (from == null || !Files.isDirectory(from)) {
      String got = from == null ? "nothing, and DATA_DIR is not set" : "\"" + from + "\"";
      terminal.err().println("--data-dir: got " + got + "; takes a node's data directory");
      return ExitStatus.BAD_USAGE;
    }
    boolean piped = file.equals(RestoreCommand.STANDARD_STREAM);
    if (!piped && Files.exists(file)) {
      terminal.err().println("FILE: \"" + file + "\" exists; takes a file that does not exist yet");
      return ExitStatus.BAD_USAGE;
    }
    try {
      OfflineBackup backup = OfflineBackup.read(from);
      SnapshotFile.Summary summary = piped ? stream(backup) : save(backup);
      (piped ? terminal.err() : terminal.printer())
          .println("saved " + RestoreCommand.describe(summary) + (piped ? "" : " to " + file));
      return 0;
    } catch (RefusedException | CorruptionException refused) {
      terminal.err().println("no backup was made: " + refused.getMessage());
    } catch (IOException failed) {
      terminal.err().println("no backup was made: " + FileFailure.describe(failed));
    }
    return ExitStatus.FAILED;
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
