package io.quorate.loadgen.grader.compose;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.quorate.charts.json.Json;
import io.quorate.command.LoopbackPort;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** What Compose adds to the student's file: the quorum, the delay and the missing ports. */
final class OverrideFile {
  /** The variable through which the target file's command passes the quorum. */
  static final String QUORUM = "QUORATE_W";

  static final String HOST = "127.0.0.1";
  private static final int FIRST_PORT = 18_000;
  private static final String PORT =
      "((HTTP|APP|NODE|SERVER|LISTEN|API|SERVICE|FLASK_RUN|UVICORN)_)?PORT";

  private final Roles roles;
  private final @Nullable String previous;
  private final Set<Integer> taken = new HashSet<>();
  private final ObjectNode services = Json.MAPPER.createObjectNode();

  /**
   * @param previous the text of the file that this one replaces, whose ports the store may hold;
   *     null if the student's ports are not published, so that every node needs one
   */
  OverrideFile(Roles roles, List<Service> all, @Nullable String previous) {
    this.roles = roles;
    this.previous = previous;
    all.forEach(service -> service.ports().forEach(port -> taken.add(port.published())));
  }

  /** The port on which a node listens in its container, if the Compose file shows it. */
  Optional<Integer> innerPort(Service node) {
    Stream<String> named =
        Stream.concat(
            roles.nodes().stream().flatMap(other -> Roles.address(other, node).stream()),
            node.findAll(PORT, "\\d+").stream().map(Service.Parameter::value));
    return Stream.concat(
            named.filter(port -> !port.isEmpty()).map(ComposeFile::port),
            node.ports().stream().map(Service.Port::target))
        .findFirst();
  }

  /** The port on which a node serves clients in its container. */
  Optional<Integer> clientPort(Service node) {
    List<Service.Port> ports = node.ports().stream().filter(port -> port.published() > 0).toList();
    Optional<Integer> inner = innerPort(node);
    // Followers may replicate through one port, and serve clients on another.
    return ports.stream()
        .filter(port -> inner.equals(Optional.of(port.target())))
        .findFirst()
        .or(() -> ports.stream().findFirst())
        .map(Service.Port::target)
        .or(() -> inner);
  }

  /** The port at which a node is reached. Publishes it if need be. */
  int reach(Service node, int innerPort) {
    return node.usesHostNetwork()
        ? innerPort
        : node.ports().stream()
            .filter(port -> previous != null && port.target() == innerPort && port.published() > 0)
            .map(Service.Port::published)
            .findFirst()
            .orElseGet(() -> publish(node, innerPort));
  }

  /** Publishes a node's port at a free one, which it returns. */
  private int publish(Service node, int innerPort) {
    int port = previous == null ? LoopbackPort.next() : freePort(previous);
    of(node).withArrayProperty("ports").add(HOST + ":" + port + ":" + innerPort);
    return port;
  }

  private int freePort(String replaced) {
    int port = FIRST_PORT;
    while (!taken.add(port)
        || !(replaced.contains(HOST + ":" + port + ":") || LoopbackPort.isFree(port))) {
      port++;
    }
    return port;
  }

  /** Replaces a node's quorum with the sweep's. Without a sweep, the node keeps its own. */
  void setQuorum(Service node, Service.Parameter quorum) {
    set(node, new Service.Parameter(quorum.name(), quorumOr(quorum.value())));
  }

  private static String quorumOr(String preset) {
    return "${" + QUORUM + ":-" + (preset.matches("\\d+") ? preset : "1") + "}";
  }

  /**
   * Puts the sweep's quorum wherever a variant of the node has the marker in its variables or
   * commands.
   */
  void setQuorumAt(String marker, Service variant, Service node) {
    variant
        .environment()
        .forEach(
            (name, value) -> {
              if (value.contains(marker)) {
                set(
                    node,
                    new Service.Parameter(
                        name,
                        escaped(value)
                            .replace(marker, quorumOr(node.environment().getOrDefault(name, "")))));
              }
            });
    variant
        .commands()
        .forEach(
            (key, marked) -> {
              if (marked.stream().anyMatch(word -> word.contains(marker))) {
                ArrayNode words = of(node).putArray(key);
                marked.forEach(word -> words.add(escaped(word).replace(marker, quorumOr(""))));
              }
            });
  }

  private static String escaped(String text) {
    return text.replace("$", "$$");
  }

  /** Compose cannot override one flag, so the whole command is copied. */
  void set(Service node, Service.Parameter parameter) {
    if (!parameter.isFlag()) {
      of(node).withObjectProperty("environment").put(parameter.name(), parameter.value());
      return;
    }
    // The words are joined with NUL, so that one pattern also finds a flag inside a shell's script.
    Pattern flag =
        Pattern.compile(
            "(?<![^\\s\0])(" + Pattern.quote(parameter.name()) + "(?:[=\0]|\\s+))[^\\s\0;&]*");
    for (var command : node.commands().entrySet()) {
      JsonNode copied = of(node).path(command.getKey());
      Matcher found =
          flag.matcher(
              copied.isArray()
                  ? String.join("\0", copied.valueStream().map(JsonNode::asText).toList())
                  : escaped(String.join("\0", command.getValue())));
      if (found.find()) {
        String line = found.replaceAll("$1" + Matcher.quoteReplacement(parameter.value()));
        List.of(line.split("\0", -1)).forEach(of(node).putArray(command.getKey())::add);
      }
    }
  }

  /** Whether a change of the quorum changes this node's variables or commands. */
  boolean setsQuorumOf(Service node) {
    return services.path(node.name()).toString().contains("${" + QUORUM);
  }

  boolean copiesCommand() {
    return services.valueStream().anyMatch(each -> each.has("command") || each.has("entrypoint"));
  }

  private ObjectNode of(Service node) {
    return services.withObjectProperty(node.name());
  }

  String text() {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setLineBreak(DumperOptions.LineBreak.UNIX);
    return "# Written by quorate target. Sets the quorum of a sweep, and publishes missing ports on "
        + HOST
        + ".\n"
        + new Yaml(options).dump(Map.of("services", Json.MAPPER.convertValue(services, Map.class)));
  }
}
