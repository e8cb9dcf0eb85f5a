package io.quorate.admin;

import io.quorate.admin.backup.folder.Catalog;
import io.quorate.admin.backup.folder.FileNames;
import io.quorate.admin.backup.past.FolderCheck;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ExitStatus;
import io.quorate.command.JsonOption;
import io.quorate.command.Progress;
import io.quorate.command.Subcommand;
import io.quorate.command.Terminal;
import io.quorate.log.offline.Verify;
import io.quorate.log.storage.FileFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZoneId;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Checks a data directory or a snapshot file without a node. */
@Command(
    description =
        "Checks the data directory of a stopped node, a snapshot file or a continuous backup."
            + " Changes nothing. Exit status: 0 if a node can use it, 1 if not.")
final class VerifyCommand implements Subcommand {

  private static final Duration MAX_AGE = Duration.ofDays(36_500);

  @Parameters(
      paramLabel = "PATH",
      description = "a data directory, a snapshot file or the folder of backup --follow")
  private Path path = Path.of("");

  @Option(
      names = "--max-age",
      paramLabel = "TIME",
      description =
          "for a continuous backup: exit with 4 if its latest moment is older, such as 1m")
  private @Nullable String maxAge;

  @Option(
      names = "--quick",
      description = "for a continuous backup: read only the headers, and the last file of each run")
  private boolean quick;

  @Mixin private JsonOption json = new JsonOption();

  @Override
  public int run(Terminal terminal) throws CommandException, IOException {
    String unreadable = FileFailure.whyUnreadable(path);
    if (unreadable != null) {
      throw CommandException.badUsage(
          "PATH: got \""
              + path
              + "\"; takes a data directory or a snapshot file that can be read ("
              + unreadable
              + ")");
    }
    if (FileNames.isBackupFolder(path)) {
      return verifyFolder(terminal);
    }
    if (maxAge != null || quick) {
      throw CommandException.failed(
          path + " has no continuous backup, which --max-age and --quick are for");
    }
    Verify.Finding finding;
    try {
      finding = Verify.of(path);
    } catch (IOException failed) {
      throw CommandException.failed(path + " cannot be read: " + FileFailure.describe(failed));
    }
    if (finding.valid() || json.isSet()) {
      json.print(
          terminal,
          finding.text(),
          out -> {
            out.writeBooleanField("valid", finding.valid());
            out.writeStringField("detail", finding.text());
          });
    }
    if (!finding.valid()) {
      throw CommandException.failed(finding.text());
    }
    return ExitStatus.OK;
  }

  private int verifyFolder(Terminal terminal) throws CommandException, IOException {
    Duration limit = maxAge == null ? null : Durations.parse("--max-age", maxAge, MAX_AGE);
    var check = new FolderCheck(Catalog.read(path));
    if (!quick) {
      try (Progress progress = Progress.on(terminal, "checked")) {
        check.readAll(progress);
      }
    }
    if (quick || limit != null) {
      check.requireRestorableEnd();
    }
    boolean current = limit == null || check.requireMaxAge(limit);
    List<String> problems = check.problems();
    String covered = String.join("\n", check.lines(ZoneId.systemDefault()));
    if (!covered.isEmpty() || json.isSet()) {
      json.print(
          terminal,
          covered,
          out -> {
            out.writeBooleanField("valid", problems.isEmpty());
            out.writeStringField("detail", problems.isEmpty() ? covered : problems.get(0));
            check.writeFields(out);
          });
    }
    if (!problems.isEmpty()) {
      throw new CommandException(
          current ? ExitStatus.FAILED : ExitStatus.CONDITION_FAILED, String.join("; ", problems));
    }
    return ExitStatus.OK;
  }
}
