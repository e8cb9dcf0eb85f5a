package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Says what a report lacks: the part of a node, or the clients that the caller may not see. */
final class Omissions {
  private Omissions() {}

  static List<String> of(JsonObject report) {
    List<String> lines = new ArrayList<>();
    for (JsonObject node : report.requireObjects("nodes")) {
      if (!hasReported(node)) {
        lines.add("warning: no data from " + Cells.text(node, "id") + ", which " + cause(node));
      }
      String membership = node.getString("membership");
      if (membership != null) {
        lines.add(
            "warning: "
                + Cells.text(node, "id")
                + (membership.equals("removed")
                    ? " was removed from its cluster"
                    : " is in no cluster yet")
                + ", so this report covers only that node; use the URL of a member");
      }
    }
    lines.addAll(ofClients(report));
    return lines;
  }

  static List<String> ofClients(JsonObject report) {
    return report.getBoolean("restricted", false)
        ? List.of("note: other clients are hidden; only the role admin sees them")
        : List.of();
  }

  static boolean hasReported(JsonObject node) {
    return node.requireString("state").equals("ok");
  }

  private static String cause(JsonObject node) {
    return switch (node.requireString("state")) {
      case "refused" -> "refuses the request: " + Cells.text(node, "reason");
      default -> "is " + Cells.text(node, "state") + ": " + Cells.text(node, "reason");
    };
  }
}
