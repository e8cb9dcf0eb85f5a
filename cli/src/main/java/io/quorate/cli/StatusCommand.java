package io.quorate.cli;

import com.fasterxml.jackson.core.JsonGenerator;
import io.quorate.client.ClusterStatus;
import io.quorate.client.QuorateClient;
import io.quorate.command.ClientCommand;
import io.quorate.command.CommandException;
import io.quorate.command.ExitStatus;
import io.quorate.command.Formats;
import io.quorate.command.Terminal;
import io.quorate.command.table.Table;
import java.io.IOException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(
    description =
        "Prints the nodes, their roles, zones and lag in writes, and how many may fail. The status is 1 without a leader.")
final class StatusCommand extends ClientCommand {
  @Option(
      names = "--check",
      description = "also exit with 1 for a problem, such as a node that is down")
  private boolean check;

  @Option(
      names = "--strict",
      description = "as --check, and also for a warning, such as a store that is nearly full")
  private boolean strict;

  @Override
  protected int run(QuorateClient client, Terminal terminal) throws CommandException, IOException {
    ClusterStatus status = client.inspect();
    if (json.isSet()) {
      terminal.printJson(out -> writeJson(out, status));
    } else {
      printTable(status, terminal);
      printProblems(status, terminal);
      printUnknown(status, terminal);
      printMissing(status, terminal);
    }
    if (!status.hasLeader()) {
      throw new CommandException(
          ExitStatus.FAILED, "found no leader: " + Formats.visible(status.reason()));
    }
    List<String> degraded = degraded(status);
    if ((check || strict) && !degraded.isEmpty()) {
      throw CommandException.failed("the cluster is degraded: " + String.join("; ", degraded));
    }
    return ExitStatus.OK;
  }

  /** An unavailable follower is named by its own row, so the leader's problem is left out. */
  private List<String> degraded(ClusterStatus status) {
    if (!status.hasLeader()) {
      return List.of("found no leader");
    }
    return Stream.concat(
            status.nodes().stream()
                .map(NodeHealth::new)
                .filter(NodeHealth::isDegraded)
                .map(NodeHealth::summary),
            status.problems().stream()
                .filter(problem -> !problem.kind().equals("follower_unavailable"))
                .filter(problem -> strict || !problem.warning())
                .map(problem -> problem.node() + ": " + problem.detail()))
        .toList();
  }

  private static void printProblems(ClusterStatus status, Terminal terminal) throws IOException {
    if (!status.problems().isEmpty()) {
      terminal.println("\nProblems:");
    }
    for (ClusterStatus.Problem problem : status.problems()) {
      terminal.println(
          Formats.visible(
              (problem.warning() ? "  warning: " : "  ")
                  + problem.kind()
                  + " on "
                  + problem.node()
                  + ": "
                  + problem.detail()
                  + "; "
                  + problem.remedy()));
    }
  }

  private static void printUnknown(ClusterStatus status, Terminal terminal) throws IOException {
    if (status.nodes().stream().noneMatch(node -> node.role().equals("leader"))) {
      terminal.println("\nWithout a leader, only the nodes that have responded are listed.");
    }
    if (!status.uninspected().isEmpty()) {
      terminal.println(
          "\nNot checked for problems of their own, because they are out of reach from here: "
              + Formats.visible(String.join(", ", status.uninspected())));
    }
  }

  private static void printTable(ClusterStatus status, Terminal terminal) throws IOException {
    Table<ClusterStatus.Node> table = new Table<>(status.nodes());
    column(table, "NODE", ClusterStatus.Node::id);
    if (status.nodes().stream().anyMatch(node -> !node.zone().isEmpty())) {
      column(table, "ZONE", node -> node.zone().isEmpty() ? "-" : node.zone());
    }
    column(table, "ROLE", ClusterStatus.Node::role);
    column(table, "STATE", node -> new NodeHealth(node).state());
    column(table, "LAG", node -> new NodeHealth(node).lag());
    column(table, "URL", ClusterStatus.Node::url);
    column(table, "PROBLEM", ClusterStatus.Node::problem);
    for (String line : table.text(2)) {
      terminal.println(line);
    }
    if (status.failuresTolerated().isPresent()) {
      int tolerated = status.failuresTolerated().getAsInt();
      terminal.println(
          "\nepoch "
              + status.epoch()
              + "; "
              + tolerated
              + (tolerated == 1 ? " more node may fail: " : " more nodes may fail: ")
              + Formats.visible(status.reason()));
    }
    for (ClusterStatus.Zone zone : status.zones()) {
      terminal.println(
          "without zone "
              + Formats.visible(zone.name())
              + (zone.available() == 0 ? ", which is down" : "")
              + (zone.writableWithout() ? ": writable" : ": not writable"));
    }
  }

  private static void column(
      Table<ClusterStatus.Node> table, String heading, Function<ClusterStatus.Node, String> text) {
    table.column(heading, Table.LEFT, text.andThen(Formats::visible));
  }

  /**
   * A member that was stopped for good, as by {@code kubectl scale}, still counts in every quorum.
   */
  private static void printMissing(ClusterStatus status, Terminal terminal) throws IOException {
    List<String> urls =
        status.nodes().stream()
            .filter(node -> node.downtime().isPresent())
            .map(node -> Formats.visible(node.url()))
            .toList();
    if (urls.isEmpty() || !status.hasLeader()) {
      return;
    }
    terminal.println(
        "\nMissing members count as failed. Start them, or remove those that are gone for good:");
    for (String url : urls) {
      terminal.println("  " + terminal.program() + " members --remove " + url);
    }
    if (terminal.variable("KUBERNETES_SERVICE_HOST") != null) {
      terminal.println(
          "kubectl scale removes no members; helm upgrade with a lower replicaCount does.");
    }
  }

  private void writeJson(JsonGenerator out, ClusterStatus status) throws IOException {
    out.writeNumberField("epoch", status.epoch());
    if (status.failuresTolerated().isPresent()) {
      out.writeNumberField("failures_tolerated", status.failuresTolerated().getAsInt());
    }
    out.writeStringField("reason", status.reason());
    out.writeArrayFieldStart("nodes");
    for (ClusterStatus.Node node : status.nodes()) {
      out.writeStartObject();
      out.writeStringField("id", node.id());
      out.writeStringField("url", node.url());
      if (!node.zone().isEmpty()) {
        out.writeStringField("zone", node.zone());
      }
      out.writeStringField("role", node.role());
      out.writeStringField("state", node.state());
      if (node.lag().isPresent()) {
        out.writeNumberField("lag", node.lag().getAsLong());
      }
      out.writeStringField("problem", node.problem().isEmpty() ? null : node.problem());
      if (node.downtime().isPresent()) {
        out.writeNumberField("down_ms", node.downtime().get().duration().toMillis());
      }
      out.writeEndObject();
    }
    out.writeEndArray();
    if (!status.zones().isEmpty()) {
      writeZones(out, status.zones());
    }
    out.writeArrayFieldStart("problems");
    for (ClusterStatus.Problem problem : status.problems()) {
      out.writeStartObject();
      out.writeStringField("node", problem.node());
      out.writeStringField("kind", problem.kind());
      out.writeStringField("detail", problem.detail());
      out.writeStringField("remedy", problem.remedy());
      out.writeBooleanField("warning", problem.warning());
      out.writeEndObject();
    }
    out.writeEndArray();
    if (!status.uninspected().isEmpty()) {
      out.writeArrayFieldStart("uninspected");
      for (String id : status.uninspected()) {
        out.writeString(id);
      }
      out.writeEndArray();
    }
    out.writeArrayFieldStart("degraded");
    for (String reason : degraded(status)) {
      out.writeString(reason);
    }
    out.writeEndArray();
  }

  private static void writeZones(JsonGenerator out, List<ClusterStatus.Zone> zones)
      throws IOException {
    out.writeArrayFieldStart("zones");
    for (ClusterStatus.Zone zone : zones) {
      out.writeStartObject();
      out.writeStringField("name", zone.name());
      out.writeNumberField("available", zone.available());
      out.writeBooleanField("writable_without", zone.writableWithout());
      out.writeEndObject();
    }
    out.writeEndArray();
  }
}
