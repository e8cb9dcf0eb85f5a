package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.client.http.Request;
import io.quorate.client.http.Response;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.command.Terminal;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    description = {
      "Prints recent elections, outages and other events, or who wrote a key. The oldest event comes first.",
      "Nodes keep events in memory until they restart. They record writes only under AUDIT_PREFIXES."
    })
final class EventsCommand extends InspectCommand {
  private static final int MAX_LIMIT = 1000;
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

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
      description = "print only the newest N events (default: 200)")
  private int limit = 200;

  @Override
  void report(ReportClient client, Terminal terminal)
      throws CommandException, IOException, InterruptedException {
    Response response = client.get(request(), "events");
    JsonObject history = response.json();
    boolean empty = history.getObjects("events").isEmpty();
    print(terminal, empty ? List.of() : table(history).text(Cells.GAP), response);
    Omissions.of(history).forEach(terminal.err()::println);
    if (history.getBoolean("truncated", false)) {
      terminal.err().println("note: older events are left out; --limit takes up to " + MAX_LIMIT);
    }
    if (key != null || prefix) {
      explainAudit(history, terminal.err());
    } else if (empty) {
      terminal.err().println("no events in this time");
    }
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

  /** Ages are by the node's clock, which may differ from this machine's. */
  private static Table<JsonObject> table(JsonObject history) {
    long nowMillis = history.getLong("now_ms", 0);
    return new Table<>(history.getObjects("events"))
        .column(
            "TIME (UTC)",
            Table.LEFT,
            event -> TIME.format(Instant.ofEpochMilli(event.getLong("time_ms", 0))))
        .column("AGO", event -> Cells.duration(nowMillis - event.getLong("time_ms", 0)))
        .column("NODE", Table.LEFT, EventsCommand::node)
        .column("EVENT", Table.LEFT, event -> describe(event, nowMillis));
  }

  /** An outage belongs to no node. */
  private static String node(JsonObject event) {
    String node = Cells.text(event, "node");
    return node.isEmpty() ? Cells.MISSING : node;
  }

  private static String describe(JsonObject event, long nowMillis) {
    String text = Cells.text(event, "text");
    long count = event.getLong("count", 1);
    if (count == 1) {
      return text;
    }
    String age = Cells.duration(nowMillis - event.getLong("last_time_ms", 0));
    return text + " (" + count + " times, last " + age + " ago)";
  }

  /** Keeps a gap in the record from reading as "nobody has written the key". */
  private void explainAudit(JsonObject history, PrintStream err) throws CommandException {
    boolean empty = history.getObjects("events").isEmpty();
    List<JsonObject> nodes =
        history.getObjects("nodes").stream().filter(Omissions::hasReported).toList();
    List<String> unaudited =
        nodes.stream()
            .filter(node -> !node.getBoolean("audited", false))
            .map(node -> Cells.text(node, "id"))
            .toList();
    String gap = prefix ? "not all of these keys are audited" : "this key is not audited";
    if (empty && unaudited.size() == nodes.size()) {
      throw CommandException.failed(
          gap + "; to record future writes, set AUDIT_PREFIXES on all nodes");
    }
    if (!unaudited.isEmpty()) {
      err.println(
          "warning: " + gap + " on " + String.join(", ", unaudited) + "; see AUDIT_PREFIXES");
    }
    if (empty) {
      err.println("the nodes remember no such write; search their logs for older ones");
      return;
    }
    warnOfRestarts(history, err);
    if (nodes.stream().anyMatch(node -> node.getLong("forgotten", 0) > 0)) {
      err.println("note: the nodes have forgotten some writes; search their logs for those");
    }
  }

  /** The last write that is listed need not be the last write, if a node has restarted since. */
  private static void warnOfRestarts(JsonObject history, PrintStream err) {
    List<JsonObject> writes = history.getObjects("events");
    long newestMillis = writes.get(writes.size() - 1).getLong("time_ms", 0);
    for (JsonObject node : history.getObjects("nodes")) {
      long startedMillis = node.getLong("started_ms", 0);
      if (startedMillis > newestMillis) {
        String age = Cells.duration(history.getLong("now_ms", 0) - startedMillis);
        err.println(
            "warning: "
                + Cells.text(node, "id")
                + " started "
                + age
                + " ago; if it led before, its log may have newer writes than these");
      }
    }
  }
}
