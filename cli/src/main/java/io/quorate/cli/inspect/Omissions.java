package io.quorate.cli.inspect;

import io.quorate.client.http.JsonObject;
import java.util.ArrayList;
import java.util.List;

/** Says what a report lacks: the part of a node, or the clients that the caller may not see. */
final class Omissions {
  /** The first release whose nodes give these reports. */
  static final String FIRST_RELEASE = "1.4";

  private Omissions() {}

  static List<String> of(JsonObject report) {
    List<String> lines = new ArrayList<>();
    for (JsonObject node : report.getObjects("nodes")) {
      if (!hasReported(node)) {
        lines.add("warning: no data from " + Cells.text(node, "id") + ", which " + cause(node));
      }
    }
    if (report.getBoolean("restricted", false)) {
      lines.add("note: other clients are hidden; only the role admin sees them");
    }
    return lines;
  }

  static boolean hasReported(JsonObject node) {
    return node.getString("state", "").equals("ok");
  }

  private static String cause(JsonObject node) {
    return switch (node.getString("state", "")) {
      case "too_old" -> "is too old: upgrade it to " + FIRST_RELEASE + " or later";
      case "refused" -> "refuses the request: " + Cells.text(node, "reason");
      default -> "is " + Cells.text(node, "state") + ": " + Cells.text(node, "reason");
    };
  }
}
