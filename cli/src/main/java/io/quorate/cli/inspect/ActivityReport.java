package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import io.quorate.command.table.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A response of {@code /v1/activity} as tables. Keys come last, because they can be long. */
record ActivityReport(JsonObject activity) {
  /** A row of a ranking, which is one of "reads" or of "writes". */
  private record Ranked(String type, JsonObject row) {}

  /** The report with at most {@code limit} rows of each ranking. */
  List<String> lines(int limit) {
    List<String> lines = new ArrayList<>();
    lines.add(summary());
    lines.addAll(Cells.section(keys(limit)));
    lines.addAll(Cells.section(clients(limit)));
    lines.addAll(Cells.section(watches(limit)));
    lines.addAll(Cells.section(slowest(limit)));
    lines.addAll(Cells.section(refused(limit)));
    return lines;
  }

  private String summary() {
    List<JsonObject> nodes = activity.requireObjects("nodes");
    return String.format(
        Locale.ROOT,
        "Total: %s reads/s, %s writes/s, %s refused/s over %.1f s on %d of %s%s",
        total("reads"),
        total("writes"),
        marked(Cells.decimal(activity, "refused_per_second")),
        activity.requireDouble("window_ms") / 1000,
        nodes.stream().filter(Omissions::hasReported).count(),
        Cells.count(nodes.size(), "node"),
        watchTotal());
  }

  private String total(String type) {
    return marked(Cells.decimal(activity.requireObject(type), "per_second"));
  }

  /** What the report lacks, including the nodes whose zeros are no measurement. */
  List<String> omissions() {
    List<String> lines = new ArrayList<>(Omissions.of(activity));
    long windowMillis = activity.requireLong("window_ms");
    for (JsonObject node : activity.requireObjects("nodes")) {
      String name = Cells.text(node, "id");
      if (Omissions.hasReported(node) && node.requireLong("window_ms") <= windowMillis / 10) {
        lines.add("warning: " + name + " has only begun to sample, so its requests are missing");
      }
    }
    return lines;
  }

  private Table<JsonObject> watches(int limit) {
    JsonObject traffic = activity.requireObject("watch_bytes");
    return new Table<>(first(traffic, "keys", limit))
        .column(
            "WATCHES SEND",
            row -> marked(Cells.bytes(Math.round(row.requireDouble("per_second"))) + "/s"))
        .column("BUSIEST CLIENT", Table.LEFT, this::busiestClient)
        .column("KEY", Table.LEFT, ActivityReport::key);
  }

  private String watchTotal() {
    JsonObject traffic = activity.requireObject("watch_bytes");
    long bytes = Math.round(traffic.requireDouble("per_second"));
    return bytes == 0 ? "" : "; watches send " + marked(Cells.bytes(bytes)) + "/s";
  }

  private Table<Ranked> keys(int limit) {
    return ranking("keys", limit)
        .column("BUSIEST CLIENT", Table.LEFT, ranked -> busiestClient(ranked.row()))
        .column("KEY", Table.LEFT, ranked -> key(ranked.row()));
  }

  private Table<Ranked> clients(int limit) {
    return ranking("clients", limit)
        .column("CLIENT (ALL KEYS)", Table.LEFT, ranked -> Cells.client(ranked.row()));
  }

  private Table<Ranked> ranking(String field, int limit) {
    List<Ranked> rows = new ArrayList<>();
    for (String type : List.of("reads", "writes")) {
      first(activity.requireObject(type), field, limit)
          .forEach(row -> rows.add(new Ranked(type, row)));
    }
    return new Table<>(rows)
        .column("PER SECOND", ranked -> marked(Cells.decimal(ranked.row(), "per_second")))
        .column("TYPE", Table.LEFT, Ranked::type);
  }

  private Table<JsonObject> slowest(int limit) {
    return withRequestColumns(
        new Table<>(first(activity, "slowest", limit))
            .column("SLOWEST", row -> Cells.decimal(row, "duration_ms") + " ms")
            .column("STATUS", Table.LEFT, row -> Cells.number(row, "status")));
  }

  private Table<JsonObject> refused(int limit) {
    return withRequestColumns(
        new Table<>(first(activity, "refused", limit))
            .column("REFUSED", row -> marked(Cells.number(row, "count")))
            .column("REASON", Table.LEFT, row -> Cells.text(row, "reason")));
  }

  private static Table<JsonObject> withRequestColumns(Table<JsonObject> table) {
    return table
        .column("NODE", Table.LEFT, row -> Cells.text(row, "node"))
        .column("CLIENT", Table.LEFT, Cells::client)
        .column("REQUEST", Table.LEFT, row -> Cells.text(row, "operation") + " " + key(row));
  }

  private String marked(String figure) {
    return activity.requireBoolean("estimated") ? "~" + figure : figure;
  }

  private String busiestClient(JsonObject row) {
    double total = row.requireDouble("per_second");
    if (!row.has("client") || total <= 0) {
      return Cells.client(row);
    }
    long percent = Math.round(100 * row.requireDouble("client_per_second") / total);
    return Cells.client(row) + " (" + marked(percent + "%") + ")";
  }

  private static String key(JsonObject row) {
    return Cells.text(row, "key") + (row.getBoolean("prefix", false) ? " (prefix)" : "");
  }

  private static List<JsonObject> first(JsonObject parent, String field, int limit) {
    return parent.requireObjects(field).stream().limit(limit).toList();
  }
}
