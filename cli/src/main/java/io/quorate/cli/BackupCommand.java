package io.quorate.cli;

import io.quorate.client.QuorateClient;
import io.quorate.client.http.Transport;
import io.quorate.log.Verify;
import io.quorate.log.storage.SavedFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Downloads a snapshot of a running cluster, and verifies it.",
      "With --data-dir, or with DATA_DIR and no URL, makes it from the directory of a stopped node instead."
    })
final class BackupCommand extends ClientCommand {
  @Parameters(paramLabel = "FILE", description = "the file to create, or - for standard output")
  private Path file = Path.of("");

  @Option(names = "--data-dir", paramLabel = "DIR", description = "the directory of a stopped node")
  private @Nullable String directory;

  /** The arguments of the server's command that reads a data directory; empty for a download. */
  List<String> offlineArguments(Terminal terminal) {
    if (directory != null) {
      return List.of("backup", "--data-dir", directory, "--", file.toString());
    }
    return terminal.variable("DATA_DIR") == null || hasUrl(terminal)
        ? List.of()
        : List.of("backup", "--", file.toString());
  }

  @Override
  int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    boolean piped = file.toString().equals("-");
    if (!piped && Files.exists(file)) {
      throw CommandException.badUsage(
          "FILE: \"" + file + "\" exists; takes a file that does not exist yet");
    }
    Path partial = createTemporary(piped);
    try {
      download(client, partial, terminal);
      long bytes = Files.size(partial);
      if (piped) {
        Files.copy(partial, terminal.out());
        terminal.out().flush();
        SavedFile.fsyncStandardOutput();
        return ExitStatus.OK;
      }
      Files.move(partial, file);
      SavedFile.fsync(file);
      if (json) {
        terminal.printJson(
            out -> {
              out.writeStringField("file", file.toString());
              out.writeNumberField("bytes", bytes);
            });
      } else {
        terminal.println("saved and verified a snapshot of " + bytes + " bytes in " + file);
      }
      return ExitStatus.OK;
    } finally {
      Files.deleteIfExists(partial);
    }
  }

  /** Only its owner can read a temporary file. */
  private Path createTemporary(boolean piped) throws CommandException {
    Path folder =
        piped
            ? Path.of(System.getProperty("java.io.tmpdir"))
            : Objects.requireNonNull(file.toAbsolutePath().getParent());
    try {
      Path partial = Files.createTempFile(folder, "quorate-", ".unfinished");
      partial.toFile().deleteOnExit();
      return partial;
    } catch (IOException unwritable) {
      throw CommandException.badUsage(
          "FILE: cannot create a file in \""
              + folder
              + "\"; takes a directory that exists and is writable");
    }
  }

  private static void download(QuorateClient client, Path partial, Terminal terminal)
      throws CommandException, IOException {
    try (FileChannel out = FileChannel.open(partial, StandardOpenOption.WRITE)) {
      if (!client.snapshot(Channels.newOutputStream(out))) {
        terminal.err().println("the node knows of no leader, so other nodes may have newer writes");
      }
      out.force(true);
    } catch (IOException failed) {
      throw new CommandException(
          ExitStatus.FAILED, "no backup was made, try again: " + Transport.reason(failed));
    }
    Verify.Finding finding = Verify.of(partial);
    if (!finding.valid()) {
      throw new CommandException(
          ExitStatus.FAILED,
          "no backup was made, because the download is damaged: " + finding.text());
    }
  }
}
