package io.quorate.admin;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.follow.Reporter;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.SavedFile;
import io.quorate.command.Terminal;
import io.quorate.core.data.Revision;
import io.quorate.core.state.StateHead;
import io.quorate.log.offline.OfflineBackup;
import io.quorate.log.offline.Verify;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryOwner;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.RefusedException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Downloads a snapshot of a running cluster, and verifies it. Fails if the snapshot may lack confirmed writes.",
      "With --data-dir, or with DATA_DIR and no URL, reads the directory of a stopped node instead. The snapshot then lacks any writes that this node had not received.",
      "With --follow, FILE is a folder, which gets snapshots and every confirmed write until the command is stopped."
    })
final class BackupCommand extends ClientCommand {

  private static final String DEFAULT_KEEP = "7d";
  private static final String OUTDATED_ADVICE = "; to save what a node has, give --allow-outdated";

  @Parameters(paramLabel = "FILE", description = "the file to create, or - for standard output")
  private Path file = Path.of("");

  @Option(names = "--data-dir", paramLabel = "DIR", description = "the directory of a stopped node")
  private @Nullable Path directory;

  @Option(
      names = "--allow-outdated",
      description = "accept a snapshot that may lack confirmed writes, as when there is no leader")
  private boolean allowOutdated;

  @Option(names = "--follow", description = "keep a continuous backup in the folder FILE")
  private boolean follow;

  @Option(
      names = "--keep",
      paramLabel = "TIME",
      description = "with --follow: how far back the folder goes (default: " + DEFAULT_KEEP + ")")
  private @Nullable String keep;

  @Option(
      names = "--min-free",
      paramLabel = "SIZE",
      description =
          "with --follow: the space to leave free on the folder's disk, such as 2G (default: "
              + ContinuousBackup.AUTOMATIC
              + ", which is what the nodes may need, up to half of the disk)")
  private @Nullable String minFree;

  /** Whether DATA_DIR takes precedence over QUORATE_URL, and there is no default URL. */
  private boolean prefersDirectory;

  @Override
  public void useServerDefaults() {
    prefersDirectory = true;
  }

  @Override
  public int statusWithoutOutput(boolean brokenPipe) {
    return ExitStatus.FAILED;
  }

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    if (follow) {
      if (directory != null || isPiped()) {
        throw CommandException.badUsage(
            "--follow copies a running cluster to a folder; it takes neither --data-dir nor -");
      }
      if (allowOutdated) {
        throw CommandException.badUsage(
            "--allow-outdated is for a backup file; leave out --follow");
      }
      return super.run(terminal);
    }
    if (keep != null) {
      throw CommandException.badUsage("--keep is for a continuous backup; add --follow");
    }
    if (minFree != null) {
      throw CommandException.badUsage("--min-free is for a continuous backup; add --follow");
    }
    if (!isPiped() && Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw CommandException.badUsage(
          "FILE: \"" + file + "\" exists; takes a file that does not exist yet");
    }
    Path from = directory != null ? directory : RestoreCommand.configuredDataDirectory(terminal);
    boolean offline =
        cluster.hasUrl(terminal)
            ? prefersDirectory && from != null && !cluster.hasUrlFlag()
            : prefersDirectory || from != null;
    return directory != null || offline ? saveDirectory(from, terminal) : super.run(terminal);
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    try (Cluster nodes = new Cluster(cluster.urls(terminal), credentials(terminal), timeout())) {
      if (!follow) {
        return download(client, nodes, terminal);
      }
      ContinuousBackup.run(
          file,
          nodes,
          Objects.requireNonNullElse(keep, DEFAULT_KEEP),
          Objects.requireNonNullElse(minFree, ContinuousBackup.AUTOMATIC),
          new Reporter(terminal, json));
    }
    return ExitStatus.OK;
  }

  private int download(QuorateClient client, Cluster nodes, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Path partial = createTemporary(ExitStatus.BAD_USAGE, terminal);
    long bytes;
    boolean current;
    try {
      Revision confirmed = findConfirmed(nodes);
      boolean hasLeader;
      try (OutputStream out = Files.newOutputStream(partial)) {
        hasLeader = client.snapshot(out);
      }
      Verify.Finding finding = Verify.of(partial);
      if (!finding.valid()) {
        throw CommandException.failed(
            "no backup was made, because the download is damaged: " + finding.text());
      }
      current = hasLeader && confirmed != null && hasAllThrough(confirmed, partial);
      if (!current) {
        String doubt = "other nodes may have newer writes than the one that has sent the snapshot";
        if (!allowOutdated) {
          throw CommandException.failed("no backup was made, because " + doubt + OUTDATED_ADVICE);
        }
        terminal.err().println("warning: " + doubt);
      }
      bytes = Files.size(partial);
      if (isPiped()) {
        Files.copy(partial, terminal.out());
        finishOutput(terminal);
        return ExitStatus.OK;
      }
      publish(partial);
    } catch (CorruptionException damaged) {
      throw CommandException.failed("no backup was made: " + damaged.getMessage());
    } catch (IOException failed) {
      throw CommandException.failed("no backup was made: " + FileFailure.describe(failed));
    } finally {
      Files.deleteIfExists(partial);
    }
    return report(
        (current ? "saved and verified a" : "saved a possibly outdated")
            + " snapshot of "
            + bytes
            + " bytes in "
            + file,
        bytes,
        !current,
        terminal);
  }

  /**
   * The revision through which a current snapshot has all writes; null if no leader tells. A node's
   * own word is not enough: a follower may lag, and notices only later that it is cut off.
   */
  private @Nullable Revision findConfirmed(Cluster nodes)
      throws CommandException, InterruptedException {
    try {
      return (allowOutdated ? nodes.findLeader() : nodes.awaitLeader()).confirmed();
    } catch (ClusterException failed) {
      // The download reports refused credentials.
      if (allowOutdated || failed.isRefusal()) {
        return null;
      }
      throw failed.toCommandException(
          "no backup was made, because without a leader it may lack confirmed writes: "
              + failed.line()
              + OUTDATED_ADVICE);
    }
  }

  private static boolean hasAllThrough(Revision confirmed, Path snapshot)
      throws IOException, CorruptionException {
    try (FileChannel in = FileChannel.open(snapshot)) {
      StateHead head = SnapshotFile.readHead(snapshot.toString(), in).state();
      var applied = new Revision(head.epochState().leadership().epoch(), head.appliedVersion());
      return applied.compareTo(confirmed) >= 0;
    }
  }

  private int saveDirectory(@Nullable Path from, Terminal terminal)
      throws CommandException, IOException {
    if (from == null || !Files.isDirectory(from)) {
      String got = from == null ? "nothing, and DATA_DIR is not set" : "\"" + from + "\"";
      String cause = from == null ? null : FileFailure.whyUnreadable(from);
      throw CommandException.badUsage(
          "--data-dir: got "
              + got
              + (cause == null ? "" : " (" + cause + ")")
              + "; takes a node's data directory, or use --url");
    }
    SnapshotFile.Summary summary;
    try {
      OfflineBackup backup = OfflineBackup.read(from);
      if (isPiped()) {
        summary = backup.writeTo(Channels.newChannel(terminal.out()));
        finishOutput(terminal);
        terminal.err().println("saved " + RestoreCommand.describe(summary));
        return ExitStatus.OK;
      }
      Path partial = createTemporary(ExitStatus.FAILED, terminal);
      try (FileChannel out = FileChannel.open(partial, StandardOpenOption.WRITE)) {
        summary = backup.writeTo(out);
      }
      DirectoryOwner.adopt(partial);
      publish(partial);
    } catch (RefusedException | CorruptionException refused) {
      throw CommandException.failed("no backup was made: " + refused.getMessage());
    } catch (IOException failed) {
      throw CommandException.failed("no backup was made: " + FileFailure.describe(failed));
    }
    return report(
        "saved " + RestoreCommand.describe(summary) + " to " + file,
        summary.bytes(),
        true,
        terminal);
  }

  private boolean isPiped() {
    return file.equals(RestoreCommand.STANDARD_STREAM);
  }

  /** Creates a file that only its owner can read, and that is deleted on exit. */
  private Path createTemporary(int statusOnFailure, Terminal terminal) throws CommandException {
    Path folder =
        isPiped()
            ? terminal.temporaryDirectory()
            : Objects.requireNonNull(file.toAbsolutePath().getParent());
    try {
      Path partial = Files.createTempFile(folder, "quorate-", ".unfinished");
      partial.toFile().deleteOnExit();
      return partial;
    } catch (IOException unwritable) {
      throw new CommandException(
          statusOnFailure,
          (isPiped() ? "TMPDIR" : "FILE")
              + ": cannot create a file in \""
              + folder
              + "\" ("
              + FileFailure.describe(unwritable)
              + "); takes a directory that exists and is writable");
    }
  }

  /** Fsyncs before the rename, so that the target is never partial. */
  private void publish(Path partial) throws IOException {
    SavedFile.fsync(partial);
    SavedFile.rename(partial, file);
  }

  private static void finishOutput(Terminal terminal) throws IOException {
    terminal.out().flush();
    SavedFile.fsyncStandardOutput();
  }

  private int report(String line, long bytes, boolean mayBeBehind, Terminal terminal)
      throws IOException {
    json.print(
        terminal,
        line,
        out -> {
          out.writeStringField("file", file.toString());
          out.writeNumberField("bytes", bytes);
          out.writeBooleanField("may_be_behind", mayBeBehind);
        });
    return ExitStatus.OK;
  }
}
