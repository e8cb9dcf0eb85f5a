package io.quorate.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.quorate.backup.cluster.Cluster;
import io.quorate.backup.cluster.ClusterException;
import io.quorate.backup.cluster.Selection;
import io.quorate.backup.past.Moment;
import io.quorate.backup.past.MomentParser;
import io.quorate.backup.past.PastState;
import io.quorate.backup.past.Timeline;
import io.quorate.cli.undo.MutationFields;
import io.quorate.client.KeyValue;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description =
        "Prints keys with their values and expiry times as JSON Lines, for import. While writes go on,"
            + " the lines may reflect different moments. With --from, they are those of one moment in a backup.")
final class ExportCommand extends ClientCommand {
  private static final String INCOMPLETE = "{\"incomplete\":true}";
  private static final JsonFactory JSON =
      new JsonFactoryBuilder()
          // PowerShell decodes redirected output in the console's code page, which only ASCII
          // survives.
          .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
          .disable(StreamWriteFeature.AUTO_CLOSE_TARGET)
          .rootValueSeparator("")
          .build();

  @Parameters(
      arity = "0..1",
      paramLabel = "PREFIX",
      description = "what the keys begin with (default: all keys)")
  private String prefix = "";

  @Option(
      names = "--from",
      paramLabel = "PATH",
      description = "read the folder of backup --follow, or a backup file, instead of the cluster")
  private @Nullable Path from;

  @Option(
      names = "--at",
      paramLabel = "MOMENT",
      description = "with --from: " + MomentParser.FORMS + " (default: the backup's end)")
  private @Nullable String at;

  private boolean printedAny;

  /** A pipe hides the exit status, so a failed export ends in a line that import refuses. */
  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    try {
      return super.run(terminal);
    } catch (CommandException failed) {
      if (!printedAny) {
        terminal.println(INCOMPLETE); // release 1.1 would import a lone line as a key
      }
      terminal.println(INCOMPLETE);
      throw failed;
    }
  }

  @Override
  protected int run(QuorateClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    if (from == null && at != null) {
      throw CommandException.badUsage("--at needs a backup; name one with --from");
    }
    try (JsonGenerator out = JSON.createGenerator(terminal.out())) {
      if (from == null) {
        for (KeyValue entry : client.list(prefix)) {
          out.writeStartObject();
          out.writeStringField("key", entry.key());
          Formats.writeValue(out, entry.value());
          Formats.writeLifetime(out, entry);
          endLine(out);
        }
      } else {
        List<Mutation> entries = new ArrayList<>(load(from, terminal).entries().values());
        entries.sort(Comparator.comparing(Mutation::key));
        for (Mutation entry : entries) {
          out.writeStartObject();
          MutationFields.write(out, entry);
          endLine(out);
        }
      }
    }
    return ExitStatus.OK;
  }

  private void endLine(JsonGenerator out) throws IOException {
    out.writeEndObject();
    out.writeRaw('\n');
    printedAny = true;
  }

  /** Uses the cluster only for a revision after that of a backup file. */
  private PastState load(Path source, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Moment moment = MomentParser.parse(at);
    var keys = new Selection(Key.of(prefix), /* exact= */ false);
    Timeline timeline = Timeline.open("--from", source);
    timeline.warnOfProblems(terminal);
    try (Cluster nodes = new Cluster(cluster.urls(terminal), credentials(terminal), timeout());
        Progress progress = Progress.on(terminal, "read")) {
      if (!timeline.hasFolder()
          && moment instanceof Moment.AtRevision wanted
          && wanted.revision().compareTo(timeline.lastRun().end()) > 0) {
        timeline = timeline.continuedBy(nodes, keys);
      }
      PastState state = PastState.load(timeline, moment, keys, progress);
      terminal.err().println("exporting " + state.description());
      return state;
    } catch (ClusterException failed) {
      throw failed.toCommandException("the writes after the backup are unknown: " + failed.line());
    }
  }
}
