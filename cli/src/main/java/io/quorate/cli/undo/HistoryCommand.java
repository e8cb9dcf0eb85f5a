package io.quorate.cli.undo;

import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.cluster.ClusterException;
import io.quorate.backup.cluster.Selection;
import io.quorate.backup.folder.DamagedFileException;
import io.quorate.backup.past.Timeline;
import io.quorate.backup.past.Times;
import io.quorate.cli.Formats;
import io.quorate.client.QuorateClient;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.time.ZoneId;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Prints each value and delete of a key, oldest first: time, revision, event, key and value,"
          + " with tabs between.",
      "Says on standard error which writes it cannot know. Needs no cluster if --from is a folder."
    })
final class HistoryCommand extends PastCommand {
  /** A wider interval is printed with both its ends. */
  private static final long EXACT_MILLIS = 2_000;

  @Parameters(paramLabel = "KEY", description = "1 to 512 bytes of text")
  private String key = "";

  @Option(names = "--prefix", description = "all keys that begin with KEY")
  private boolean prefix;

  private final ZoneId zone = ZoneId.systemDefault();

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    var keys = new Selection(Key.of(key), !prefix);
    if ((key.isEmpty() && !prefix) || keys.prefix().bytes().length > Key.MAX_BYTES) {
      throw CommandException.badUsage("KEY: takes 1 to 512 bytes of text");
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
      var output =
          new History.Output() {
            @Override
            public void row(History.Row row) throws IOException {
              progress.erase();
              printRow(row, terminal);
            }

            @Override
            public void note(String line) throws IOException {
              progress.erase();
              PastCommand.note(terminal, line);
            }
          };
      return new History(keys, output, progress, zone).walk(timeline)
          ? ExitStatus.OK
          : ExitStatus.NOT_FOUND;
    } catch (DamagedFileException damaged) {
      throw CommandException.failed(damaged.line());
    }
  }

  private void printRow(History.Row row, Terminal terminal) throws IOException {
    Mutation write = row.write();
    byte[] value = write.value();
    String text =
        String.join(
            "\t",
            time(row),
            write.revision().toString(),
            row.event(),
            Formats.visible(write.key().toString()));
    print(
        terminal,
        value == null ? text : text + "\t" + Formats.visible(value),
        out -> {
          out.writeStringField("event", row.event());
          MutationFields.write(out, write);
          out.writeStringField("revision", write.revision().toString());
          out.writeNumberField("epoch", write.epoch());
          out.writeNumberField("version", write.version());
          if (row.earliestMillis() != 0) {
            out.writeNumberField("earliest_ms", row.earliestMillis());
          }
          if (row.latestMillis() != 0) {
            out.writeNumberField("latest_ms", row.latestMillis());
          }
        });
  }

  private String time(History.Row row) {
    String earliest = Times.format(row.earliestMillis(), zone);
    String latest = Times.format(row.latestMillis(), zone);
    if (row.latestMillis() == 0) {
      return row.earliestMillis() == 0 ? "-" : "after " + earliest;
    }
    if (row.earliestMillis() == 0) {
      return "before " + latest;
    }
    return row.latestMillis() - row.earliestMillis() > EXACT_MILLIS
        ? earliest + " to " + latest
        : latest;
  }
}
