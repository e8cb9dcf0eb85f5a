package io.quorate.it.undo;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.quorate.command.ExitStatus;
import io.quorate.command.LoopbackPort;
import io.quorate.it.support.client.Access;
import io.quorate.it.support.cluster.Cluster;
import io.quorate.it.support.cluster.Leadership;
import io.quorate.it.support.cluster.NodeAddress;
import io.quorate.it.support.util.CommandRun;
import io.quorate.it.support.util.Eventually;
import io.quorate.it.support.util.Unchecked;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Runs commands in the test's JVM, and reads their JSON. */
final class Commands {

  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String NO_CLUSTER = "http://127.0.0.1:" + LoopbackPort.next();

  private Commands() {}

  /** The variables that point a command at these nodes. */
  static Map<String, String> variables(List<? extends NodeAddress> nodes) {
    Map<String, String> variables = new HashMap<>(Access.commandEnvironment());
    variables.put("QUORATE_URL", nodes.stream().map(NodeAddress::url).collect(joining(",")));
    return variables;
  }

  static CommandRun run(List<? extends NodeAddress> nodes, Object... arguments) {
    return CommandRun.of(variables(nodes), texts(arguments));
  }

  /**
   * Runs a command that may be repeated. A busy machine can cause an election, after which such a
   * command says to run it again. No other failure is retried.
   */
  static CommandRun runUnderOneLeader(Cluster cluster, Object... arguments) {
    return runUnderOneLeader(cluster, variables(cluster.nodes()), List.of(arguments));
  }

  static CommandRun runUnderOneLeader(
      Cluster cluster, Map<String, String> variables, List<?> arguments) {
    return Eventually.present(
        "a run without an election",
        () -> {
          long epoch = Leadership.epochOf(cluster.awaitLeader().leader());
          CommandRun run = CommandRun.of(variables, texts(arguments.toArray()));
          boolean counts =
              run.exitStatus() == 0
                  || run.exitStatus() == ExitStatus.NOT_FOUND
                  || Leadership.epochOf(cluster.awaitLeader().leader()) == epoch;
          return counts ? run : null;
        });
  }

  /** Runs a command that must not need a cluster. Nothing listens at its URL. */
  static CommandRun offline(Object... arguments) {
    return CommandRun.of(Map.of("QUORATE_URL", NO_CLUSTER), texts(arguments));
  }

  private static String[] texts(Object... arguments) {
    return Arrays.stream(arguments).map(Object::toString).toArray(String[]::new);
  }

  /** The lines of a command that must have succeeded. */
  static List<JsonNode> rows(CommandRun run) {
    run.printedWith(0);
    return rows(run.out());
  }

  static List<JsonNode> rows(String lines) {
    return lines.lines().map(line -> Unchecked.get(() -> JSON.readTree(line))).toList();
  }

  static JsonNode lastRow(CommandRun run) {
    List<JsonNode> rows = rows(run);
    return rows.get(rows.size() - 1);
  }
}
