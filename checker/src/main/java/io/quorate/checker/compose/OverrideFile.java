package io.quorate.checker.compose;

import io.quorate.command.LoopbackPort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** What Compose adds to the student's file: the sweep's quorum, and the missing ports. */
final class OverrideFile {
  /** The variable through which the target file's command passes the quorum. */
  static final String QUORUM = "QUORATE_W";

  static final String HOST = "127.0.0.1";
  private static final int FIRST_PORT = 18_000;
  private static final String PORT =
      "((HTTP|APP|NODE|SERVER|LISTEN|API|SERVICE|FLASK_RUN|UVICORN)_)?PORT";

  private final Roles roles;
  private final String previous;
  private final Set<Integer> taken = new HashSet<>();
  private final Map<String, List<String>> mappings = new LinkedHashMap<>();
  private final Map<String, Map<String, Object>> services = new LinkedHashMap<>();

  /**
   * @param previous the text of the file that this one replaces, whose ports the store may hold
   */
  OverrideFile(Roles roles, List<Service> all, String previous) {
    this.roles = roles;
    this.previous = previous;
    all.forEach(service -> service.ports().forEach(port -> taken.add(port.published())));
  }

  /** The port on which a node listens in its container, if the Compose file shows it. */
  Optional<Integer> innerPort(Service node) {
    Stream<String> named =
        Stream.concat(
            roles.nodes().stream().flatMap(other -> Roles.address(other, node).stream()),
            node.find(PORT, "\\d{1,5}").map(Service.Parameter::value).stream());
    return Stream.concat(
            named.filter(port -> !port.isEmpty()).map(Integer::valueOf),
            node.ports().stream().map(Service.Port::target))
        .findFirst();
  }

  /** The port at which the student's file already makes a node reachable. */
  Optional<Integer> publishedPort(Service node) {
    if (node.usesHostNetwork()) {
      return innerPort(node);
    }
    List<Service.Port> ports = node.ports().stream().filter(port -> port.published() > 0).toList();
    Optional<Integer> inner = innerPort(node);
    // Followers may replicate through one port, and serve clients on another.
    return ports.stream()
        .filter(port -> inner.equals(Optional.of(port.target())))
        .findFirst()
        .or(() -> ports.stream().findFirst())
        .map(Service.Port::published);
  }

  /** The port at which one of a service's several nodes is reached. Publishes it if need be. */
  int reach(Service node, int innerPort) {
    return node.usesHostNetwork()
        ? innerPort
        : node.ports().stream()
            .filter(port -> port.target() == innerPort && port.published() > 0)
            .map(Service.Port::published)
            .findFirst()
            .orElseGet(() -> publish(node, innerPort));
  }

  /** Publishes a node's port at a free one, which it returns. */
  int publish(Service node, int innerPort) {
    int port = FIRST_PORT;
    while (!taken.add(port)
        || !(previous.contains(HOST + ":" + port + ":") || LoopbackPort.isFree(port))) {
      port++;
    }
    List<String> ports = mappings.computeIfAbsent(node.name(), first -> new ArrayList<>());
    ports.add(HOST + ":" + port + ":" + innerPort);
    of(node).put("ports", ports);
    return port;
  }

  /** Replaces a node's quorum with the sweep's. Without a sweep, the node keeps its own. */
  void setQuorum(Service node, Service.Parameter quorum) {
    String value = "${" + QUORUM + ":-" + (quorum.value().isEmpty() ? "1" : quorum.value()) + "}";
    if (!quorum.isFlag()) {
      of(node).put("environment", Map.of(quorum.name(), value));
      return;
    }
    List<String> command = new ArrayList<>();
    for (String word : node.command()) {
      if (!command.isEmpty() && command.get(command.size() - 1).equals(quorum.name())) {
        command.add(value);
      } else {
        command.add(
            word.startsWith(quorum.name() + "=")
                ? quorum.name() + "=" + value
                : word.replace("$", "$$"));
      }
    }
    of(node).put("command", command);
  }

  private Map<String, Object> of(Service node) {
    return services.computeIfAbsent(node.name(), first -> new LinkedHashMap<>());
  }

  String text() {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setLineBreak(DumperOptions.LineBreak.UNIX);
    return "# Written by quorate target. Sets the quorum of a sweep, and publishes missing ports on "
        + HOST
        + ".\n"
        + new Yaml(options).dump(Map.of("services", services));
  }
}
