package io.quorate.node;

import io.quorate.client.QuorateClient;
import io.quorate.client.http.Transport;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Terminal;
import io.quorate.log.Verify;
import io.quorate.log.storage.SavedFile;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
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
  private @Nullable Path directory;

  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return ExitStatus.FAILED;
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    return directory != null || (terminal.variable("DATA_DIR") != null && !cluster.hasUrl(terminal))
        ? new DirectoryBackup(file, directory).run(terminal)
        : super.run(terminal);
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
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
      if (json.isSet()) {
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
