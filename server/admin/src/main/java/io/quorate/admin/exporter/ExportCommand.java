package io.quorate.admin.exporter;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonFactoryBuilder;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.StreamWriteFeature;
import com.fasterxml.jackson.core.json.JsonWriteFeature;
import io.quorate.admin.backup.cluster.Cluster;
import io.quorate.admin.backup.cluster.ClusterException;
import io.quorate.admin.backup.cluster.Selection;
import io.quorate.admin.backup.past.Moment;
import io.quorate.admin.backup.past.MomentParser;
import io.quorate.admin.backup.past.PastState;
import io.quorate.admin.backup.past.Timeline;
import io.quorate.admin.importer.DumpMarkers;
import io.quorate.admin.importer.Spool;
import io.quorate.admin.undo.MutationFields;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Progress;
import io.quorate.command.Terminal;
import io.quorate.core.data.Key;
import io.quorate.core.data.Mutation;
import java.io.IOException;
import java.io.UncheckedIOException;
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
        "Prints keys with their values and expiry times as JSON Lines, for import. The lines show one"
            + " moment of the cluster, or with --from, of a backup.")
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

  /** A pipe hides the exit status, so import has to see from the output that it is incomplete. */
  @Override
  public int run(Terminal terminal) throws CommandException, IOException, InterruptedException {
    // Flushed at once, because import accepts an empty file.
    terminal.println(DumpMarkers.BEGIN);
    terminal.out().flush();
    try {
      int status = super.run(terminal);
      terminal.println(DumpMarkers.END);
      return status;
    } catch (CommandException failed) {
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
    try (JsonGenerator out = JSON.createGenerator(terminal.out());
        Cluster nodes = new Cluster(cluster.urls(terminal), credentials(terminal), timeout())) {
      if (from == null) {
        exportCluster(client, nodes, terminal.temporaryDirectory(), out);
      } else {
        List<Mutation> entries = new ArrayList<>(load(from, nodes, terminal).entries().values());
        entries.sort(Comparator.comparing(Mutation::key));
        for (Mutation entry : entries) {
          writeLine(out, entry);
        }
      }
    }
    return ExitStatus.OK;
  }

  private void exportCluster(QuorateClient client, Cluster nodes, Path temporary, JsonGenerator out)
      throws CommandException, IOException, InterruptedException {
    try {
      new Exporter(client, nodes, prefix, temporary).run(entry -> writeLine(out, entry));
    } catch (UncheckedIOException failed) {
      throw Spool.failure("the keys", temporary);
    }
  }

  private static void writeLine(JsonGenerator out, Mutation entry) throws IOException {
    out.writeStartObject();
    MutationFields.write(out, entry);
    out.writeEndObject();
    out.writeRaw('\n');
  }

  /** Uses the cluster only for a revision after that of a backup file. */
  private PastState load(Path source, Cluster nodes, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Moment moment = MomentParser.parse(at);
    var keys = new Selection(Key.of(prefix), /* exact= */ false);
    Timeline timeline = Timeline.open("--from", source);
    timeline.warnOfProblems(terminal);
    try (Progress progress = Progress.on(terminal, "read")) {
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
