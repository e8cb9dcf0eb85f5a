package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.ShellWords;
import io.quorate.command.Terminal;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(
    description = {
      "Prints recent incidents and administrative acts, or who wrote a key. Each incident, act and delete by prefix is one line, and the oldest comes first.",
      "Nodes keep events in memory until they restart. They record other writes only under AUDIT_PREFIXES."
    })
final class EventsCommand extends InspectCommand {
  private static final int MAX_LIMIT = 1000;

  @Parameters(
      arity = "0..1",
      paramLabel = "KEY",
      description = "print the audited writes of this key instead of the cluster's events")
  private @Nullable String key;

  @Option(
      names = "--prefix",
      description = "print the audited writes of all keys that begin with KEY")
  private boolean prefix;

  @Option(
      names = "--since",
      paramLabel = "TIME",
      description = "how far to look back, such as 10m (default: as far as the nodes remember)")
  private @Nullable Duration since;

  @Option(
      names = "--limit",
      paramLabel = "N",
      description = "cover only the newest N events, counting each step (default: 200)")
  private int limit = 200;

  @Option(names = "--steps", description = "also print the events that each line consists of")
  private boolean steps;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  void report(ReportClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Response response = client.get(request(), "events");
    JsonObject history = response.json();
    var table = new EventTable(history);
    List<String> lines = table.lines(steps);
    print(terminal, lines, response);
    Omissions.of(history).forEach(terminal.err()::println);
    if (history.requireBoolean("truncated")) {
      terminal.err().println("note: older events are left out; --limit takes up to " + MAX_LIMIT);
    }
    if (key != null || prefix) {
      new AuditGaps(history, prefix, since).explain(terminal.err());
    } else {
      noteRemovedNodes(history, terminal);
      if (lines.isEmpty()) {
        terminal.err().println("the nodes that have reported remember no events in this time");
      }
    }
    printWayBack(history, terminal);
  }

  private Request request() throws CommandException {
    Request request = withLimit(Request.get("/v1/events"), limit, MAX_LIMIT);
    if (since != null) {
      request = request.withParameter("since", Durations.format(since));
    }
    if (prefix) {
      return request.withParameter("prefix", Objects.requireNonNullElse(key, ""));
    }
    return key == null ? request : request.withParameter("key", key);
  }

  /** Only the node that took a request remembers it, and a removed node does not report. */
  private static void noteRemovedNodes(JsonObject history, Terminal terminal) {
    List<String> removed =
        history.requireObjects("events").stream()
            .filter(event -> event.has("member") && "absent".equals(event.getString("to")))
            .map(event -> Cells.text(event, "member"))
            .distinct()
            .toList();
    if (!removed.isEmpty()) {
      terminal
          .err()
          .println(
              "note: a removed node does not report the requests and deletes by prefix that it"
                  + " took; search the log of "
                  + String.join(", ", removed));
    }
  }

  /** Offers the command that undoes the latest delete by prefix. */
  private void printWayBack(JsonObject history, Terminal terminal) {
    history.requireObjects("events").stream()
        .filter(event -> event.has("revert_to") && event.has("prefix"))
        .reduce((earlier, later) -> later)
        .ifPresent(latest -> terminal.err().println(wayBack(latest, terminal.program())));
  }

  /** Repeats the options that name the cluster, so that the command cannot go to another one. */
  private String wayBack(JsonObject delete, String program) {
    List<String> options =
        ShellWords.optionsExcept(
            spec.commandLine().getParseResult(),
            Set.of("--prefix", "--since", "--limit", "--steps", "--json"));
    options.addAll(0, List.of("--at", delete.requireString("revert_to")));
    String command = ShellWords.command(program, "revert", delete.requireString("prefix"), options);
    String goal =
        delete.getBoolean("continued", false)
            ? "to undo only the last pages of the latest delete by prefix: "
            : "to go back before the latest delete by prefix: ";
    return goal + command;
  }
}
