package io.quorate.admin.undo;

import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.folder.DamagedFileException;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Screen;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Revision;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Set;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Prints each value and delete of a key, oldest first: time, revision, event, key and value,"
          + " with tabs between.",
      "With --prefix at a terminal, each delete and each burst of writes is one line, with the"
          + " revert command for the moment before it. Elsewhere those lines go to standard error.",
      "Says on standard error which writes it cannot know. Needs no cluster if --from is a folder."
    })
final class HistoryCommand extends PastCommand {
  @Parameters(paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Option(names = "--prefix", description = "all keys that begin with KEY")
  private boolean prefix;

  @Option(
      names = "--summary",
      description = "with --prefix: one line for each delete and burst, also without a terminal")
  private boolean summary;

  @Option(
      names = "--all-writes",
      description = "with --prefix: only a line for each write, also at a terminal")
  private boolean allWrites;

  private final ZoneId zone = ZoneId.systemDefault();

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    var keys = new Selection(Key.of(key), !prefix);
    if ((key.isEmpty() && !prefix) || keys.prefix().bytes().length > Key.MAX_BYTES) {
      throw CommandException.badUsage("KEY: takes 1 to 512 bytes of text");
    }
    if (summary && (!prefix || allWrites || printsJson())) {
      throw CommandException.badUsage(
          "--summary needs --prefix, and excludes --all-writes and --json");
    }
    Timeline backup = openBackup();
    backup.warnOfProblems(terminal);
    if (backup.hasFolder()) {
      return print(backup, keys, terminal);
    }
    try (Cluster nodes = connect(terminal)) {
      return print(backup.continuedBy(nodes, keys), keys, terminal);
    } catch (ClusterException failed) {
      if (!hasBackup()) {
        throw failed.toCommandException();
      }
      print(backup, keys, terminal);
      throw failed.toCommandException("the writes after the backup are unknown: " + failed.line());
    }
  }

  private int print(Timeline timeline, Selection keys, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    try (Progress progress = Progress.on(terminal, "read")) {
      OfferedCommands offered = offered(terminal, keys);
      var output =
          new HistoryPrinter(terminal, printer(terminal), progress, offered, zone, detail());
      boolean found = new History(keys, output, progress, zone).walk(timeline);
      if (!prefix && !printsJson()) {
        adviseOnOneKey(found, output, offered);
      }
      return found ? ExitStatus.OK : ExitStatus.NOT_FOUND;
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  /** Scripts parse the line of each write, so a pipe gets the summary only on request. */
  private HistoryPrinter.Detail detail() {
    if (!prefix || allWrites || printsJson()) {
      return HistoryPrinter.Detail.WRITES;
    }
    return summary || Screen.isAttached()
        ? HistoryPrinter.Detail.BURSTS
        : HistoryPrinter.Detail.WRITES_AND_BURSTS;
  }

  /** The revisions of one key are the wrong moments for the other keys of its prefix. */
  private static void adviseOnOneKey(boolean found, HistoryPrinter output, OfferedCommands offered)
      throws IOException {
    History.Row delete = output.lastDelete();
    Revision before = delete == null ? null : delete.before();
    if (!found) {
      output.note("for the keys that begin with this text, add --prefix");
    } else if (delete != null && before != null) {
      output.note("if other keys were deleted too, run history with their prefix and --prefix");
      output.note(
          offered.wayBack("to bring back only this key", before, Set.of(delete.replaced())));
    }
  }
}
