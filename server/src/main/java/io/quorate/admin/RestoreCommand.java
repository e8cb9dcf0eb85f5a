package io.quorate.admin;

import io.quorate.backup.cluster.Selection;
import io.quorate.backup.folder.FileNames;
import io.quorate.backup.past.Moment;
import io.quorate.backup.past.MomentParser;
import io.quorate.backup.past.PastState;
import io.quorate.backup.past.StateSnapshot;
import io.quorate.backup.past.Timeline;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Progress;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.command.credentials.UnusableFileException;
import io.quorate.core.state.StateHead;
import io.quorate.log.directory.DataDirectory;
import io.quorate.log.offline.Restore;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryOwner;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.RefusedException;
import io.quorate.node.config.BackupMembers;
import io.quorate.node.config.Environment;
import io.quorate.node.config.EnvironmentFile;
import io.quorate.node.config.Variable;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Creates a data directory from a snapshot file. */
@Command(
    description = {
      "Creates a data directory from a snapshot file, as GET /v1/snapshot returns it.",
      "Nodes restored from the same file form a new cluster. So do nodes restored from the folder of"
          + " backup --follow, at the same revision."
    })
final class RestoreCommand implements Subcommand {

  static final Path STANDARD_STREAM = Path.of("-");

  private static final String UNIT_CONFIG = "/etc/quorate/node.env";

  @Parameters(
      paramLabel = "FILE",
      description = "the snapshot file or a pipe, - for standard input, or a backup's folder")
  private Path file = Path.of("");

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      description =
          "the directory to create; it must be empty or not exist yet. Default: DATA_DIR, if"
              + " it is set")
  private @Nullable Path directory;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "file of the node's variables, to compare with the backup's members. Default: the environment, or else "
              + UNIT_CONFIG)
  private @Nullable Path config;

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      description = "for a folder: " + MomentParser.FORMS + " (default: the backup's end)")
  private @Nullable String at;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    Path to = directory != null ? directory : configuredDataDirectory(terminal);
    boolean isFolder = !file.equals(STANDARD_STREAM) && FileNames.isBackupFolder(file);
    if (!file.equals(STANDARD_STREAM)
        && (!Files.isReadable(file) || (Files.isDirectory(file) && !isFolder))) {
      throw CommandException.badUsage(
          "FILE: got \"" + file + "\"; takes a snapshot file that can be read");
    }
    if (at != null && !isFolder) {
      throw CommandException.badUsage(
          "--at needs the folder of backup --follow; a snapshot file has only one moment");
    }
    if (to == null) {
      throw CommandException.badUsage(
          "--data-dir: got nothing, and DATA_DIR is not set; takes a directory");
    }
    if (Environment.isUnexpanded(to)) {
      throw CommandException.badUsage(
          "--data-dir: got \"" + to + "\"; takes " + Environment.EXPANDED_PATH);
    }
    List<String> configured = configuredMembers(terminal);
    PastState past = isFolder ? load(terminal) : null;
    long incarnation = new SecureRandom().nextLong();
    SnapshotFile.Summary summary;
    try {
      summary =
          past == null
              ? restore(to, incarnation, terminal)
              : Restore.fromStream(file.toString(), new StateSnapshot(past), to, incarnation);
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
    List<String> members = summary.head().members();
    BackupMembers.difference(members, configured)
        .ifPresent(
            difference ->
                terminal
                    .err()
                    .println(
                        "warning: "
                            + difference
                            + "; unless that is intended, correct CLUSTER_URLS or FOLLOWER_URLS before you start the nodes"));
    if (members.isEmpty() && !configured.isEmpty()) {
      terminal
          .err()
          .println(
              "the backup does not name its members: check that "
                  + String.join(",", configured)
                  + " are the nodes you want");
    }
    json.print(
        terminal,
        "restored "
            + describe(summary)
            + " to "
            + to
            + (members.isEmpty() ? "" : "\nthe backup's members were " + String.join(",", members))
            + (past == null ? "" : describeNextSteps(past, summary)),
        out -> {
          StateHead state = summary.head().state();
          out.writeStringField("data_dir", to.toString());
          out.writeNumberField("entries", summary.entries());
          out.writeNumberField("epoch", state.epochState().leadership().epoch());
          out.writeNumberField("version", state.lastVersion());
          out.writeFieldName("members");
          out.writeArray(members.toArray(String[]::new), 0, members.size());
          if (past != null) {
            out.writeStringField("revision", past.revision().toString());
          }
        });
    return ExitStatus.OK;
  }

  private PastState load(Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Moment moment = MomentParser.parse(at);
    Timeline timeline = Timeline.open("FILE", file);
    timeline.warnOfProblems(terminal);
    try (Progress progress = Progress.on(terminal, "read")) {
      PastState state = PastState.load(timeline, moment, Selection.ALL, progress);
      terminal.err().println("restoring " + state.description());
      return state;
    }
  }

  /** An age, or the end of a running backup, would give each node another revision. */
  private static String describeNextSteps(PastState past, SnapshotFile.Summary summary) {
    return "\nrestore the other nodes with --at "
        + past.revision()
        + "; the backup has floor "
        + summary.head().minWriteQuorum();
  }

  private List<String> configuredMembers(Terminal terminal) throws CommandException {
    List<String> inEnvironment = BackupMembers.configured(new Environment(terminal.variables()));
    Path source = config != null ? config : Path.of(UNIT_CONFIG);
    if (config == null && (!inEnvironment.isEmpty() || !Files.isReadable(source))) {
      return inEnvironment;
    }
    try {
      return BackupMembers.configured(new Environment(EnvironmentFile.read("--config", source)));
    } catch (UnusableFileException unusable) {
      throw CommandException.badUsage(String.valueOf(unusable.getMessage()));
    }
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
