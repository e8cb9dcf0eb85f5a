package io.quorate.admin;

import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.MomentParser;
import io.quorate.admin.backup.past.PastCluster;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.StateSnapshot;
import io.quorate.admin.backup.past.Timeline;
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
import io.quorate.log.offline.RestoreTarget;
import io.quorate.log.snapshot.SnapshotFile;
import io.quorate.log.storage.CorruptionException;
import io.quorate.log.storage.DirectoryOwner;
import io.quorate.log.storage.FileFailure;
import io.quorate.log.storage.RefusedException;
import io.quorate.node.config.BackupMembers;
import io.quorate.node.config.DiskVariables;
import io.quorate.node.config.Environment;
import io.quorate.node.config.EnvironmentFile;
import io.quorate.node.config.InlineComment;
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
    if (!file.equals(STANDARD_STREAM)) {
      checkReadable(isFolder);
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
    if (directory == null && InlineComment.isIn(to)) {
      throw CommandException.flag("DATA_DIR", to.toString(), InlineComment.PLAIN_PATH);
    }
    List<String> configured = configuredMembers(terminal);
    RestoreReport report;
    try {
      report =
          isFolder
              ? restoreFolder(to, terminal)
              : new RestoreReport(to, restoreFile(to, terminal), null, null);
    } catch (RefusedException | CorruptionException refused) {
      throw failure(refused.getMessage(), to);
    } catch (IOException failed) {
      throw failure(FileFailure.describe(failed), to);
    }
    if (DirectoryOwner.differsFor(to.resolve(DataDirectory.IDENTITY))) {
      terminal
          .err()
          .println(
              "the files do not belong to the owner of "
                  + to
                  + ": chown them if the node runs as that user");
    }
    report.compareMembers(configured).ifPresent(terminal.err()::println);
    json.print(terminal, report.text(), report::writeFields);
    return ExitStatus.OK;
  }

  private void checkReadable(boolean isFolder) throws CommandException {
    String cause = FileFailure.whyUnreadable(file);
    if (cause == null && Files.isDirectory(file) && !isFolder) {
      cause = "this directory has no continuous backup";
    }
    if (cause != null) {
      throw CommandException.badUsage(
          "FILE: got \""
              + file
              + "\"; takes a snapshot file that can be read, or a backup's folder ("
              + cause
              + ")");
    }
  }

  private static CommandException failure(@Nullable String cause, Path to) {
    return CommandException.failed(
        "nothing was restored: "
            + cause
            + (Files.exists(to.resolve(DataDirectory.UNFINISHED_RESTORE))
                ? "; no node starts on " + to + " until a restore into it has finished"
                : ""));
  }

  private RestoreReport restoreFolder(Path to, Terminal terminal)
      throws CommandException,
          RefusedException,
          CorruptionException,
          IOException,
          InterruptedException {
    Moment moment = MomentParser.parse(at);
    try (RestoreTarget target = RestoreTarget.claim(to)) {
      PastState past;
      try {
        past = load(moment, terminal);
      } catch (CommandException refused) {
        target.abandon();
        throw refused;
      }
      SnapshotFile.Summary summary =
          Restore.fromStream(file.toString(), new StateSnapshot(past), target, newIncarnation());
      return new RestoreReport(to, summary, past.revision(), PastCluster.of(past).lastKnownAt());
    }
  }

  private PastState load(Moment moment, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Timeline timeline = Timeline.open("FILE", file);
    timeline.warnOfProblems(terminal);
    try (Progress progress = Progress.on(terminal, "read")) {
      PastState state = PastState.load(timeline, moment, Selection.ALL, progress);
      terminal.err().println("restoring " + state.description());
      return state;
    }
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

  private SnapshotFile.Summary restoreFile(Path to, Terminal terminal)
      throws RefusedException, CorruptionException, IOException {
    boolean isStandardInput = file.equals(STANDARD_STREAM);
    if (!isStandardInput && Files.isRegularFile(file)) {
      return Restore.run(file, to, newIncarnation());
    }
    // Opening a named pipe waits for its sender, so the claim comes first.
    try (RestoreTarget target = RestoreTarget.claim(to)) {
      if (isStandardInput) {
        return Restore.fromStream(
            "standard input", Channels.newChannel(terminal.in()), target, newIncarnation());
      }
      try (FileChannel pipe = FileChannel.open(file)) {
        return Restore.fromStream(file.toString(), pipe, target, newIncarnation());
      }
    }
  }

  private static long newIncarnation() {
    return new SecureRandom().nextLong();
  }

  static @Nullable Path configuredDataDirectory(Terminal terminal) {
    Environment environment = new Environment(terminal.variables());
    return DiskVariables.isInMemory(environment)
        ? null
        : environment.get(Variable.DATA_DIR).map(Path::of).orElse(null);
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
