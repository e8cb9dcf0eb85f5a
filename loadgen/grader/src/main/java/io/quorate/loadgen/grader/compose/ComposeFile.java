package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.CommandTemplate;
import io.quorate.loadgen.grader.external.SettingsFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the services of Compose files, or of what {@code docker compose config} makes of them. */
final class ComposeFile {

  private static final Pattern PORTS =
      Pattern.compile("(?:(?:(.*):)?(?:(\\d+)(?:-\\d+)?)?:)?(\\d+)(?:-(\\d+))?(?:/tcp)?");

  private static final List<String> LOOPBACK = List.of("", "0.0.0.0", "127.0.0.1");

  private static final int MAX_EXTENDS = 10;
  private static final int MAX_LAYERS = 100;
  private static final int MAX_RANGE = 50;
  private static final int MAX_SERVICES = 64;
  private static final int MAX_PORT = 65_535;

  /**
   * Where a definition comes from.
   *
   * @param anchor the file from whose folder its relative paths start
   */
  private record Origin(Path source, Path anchor, List<Map<?, ?>> documents) {}

  private final Path file;
  private final Variables variables;

  private final SourceCheck check;
  private final StandIns standIns;

  /** For each service, the files of variables that it gets, with stand-ins in their places. */
  private final Map<String, List<Path>> envFiles = new LinkedHashMap<>();

  /** The services for which those differ from the files that they name. */
  private final Set<String> withStandIns = new LinkedHashSet<>();

  /** The services whose variables or labels are in a refused file, which was not read. */
  final Map<String, CommandException> refusals = new LinkedHashMap<>();

  /** The variables that each service has from {@code env_file}. */
  private final Map<String, Map<String, String>> fromFiles = new LinkedHashMap<>();

  /** The definitions of each service; a later one overrides an earlier one. */
  private final Map<String, List<Map<?, ?>>> definitions = new LinkedHashMap<>();

  /**
   * @param file the main file, which messages name and relative paths start from
   */
  ComposeFile(Path file, Variables variables, SourceCheck check, StandIns standIns) {
    this.standIns = standIns;
    this.file = file;
    this.variables = variables;
    this.check = check;
  }

  void add(Path source) throws CommandException, IOException {
    for (Map<?, ?> document : read(source.toString(), source)) {
      add(source, document);
    }
  }

  void add(Path source, Map<?, ?> document) throws CommandException, IOException {
    if (!list(document.get("include")).isEmpty()) {
      check.checkUnresolved("include");
    }
    Map<?, ?> services = map(document.get("services"));
    services.keySet().forEach(name -> definitions.putIfAbsent(text(name), new ArrayList<>()));
    if (definitions.size() > MAX_SERVICES) {
      throw new IllegalArgumentException(
          "has " + definitions.size() + " services; keep at most " + MAX_SERVICES);
    }
    for (Map.Entry<?, ?> service : services.entrySet()) {
      String name = text(service.getKey());
      if (!name.matches("\\w[\\w.-]*")) {
        throw CommandException.flag(
            source + ": services", name, "a name of letters, digits, '.', '_' and '-'");
      }
      define(name, new Origin(source, file, List.of(document)), map(service.getValue()), 0);
    }
  }

  private List<Map<?, ?>> read(String origin, Path source) throws CommandException, IOException {
    check.checkPath(source);
    String yaml = SettingsFile.text(origin, source, "Compose file");
    return ComposeYaml.parseWithMergeTags(source, yaml, check);
  }

  /** Adds a definition to a service, after those that it extends. */
  private void define(String name, Origin origin, Map<?, ?> service, int depth)
      throws CommandException, IOException {
    Path source = origin.source();
    List<Map<?, ?>> layers = Objects.requireNonNull(definitions.get(name));
    Object base = service.get("extends");
    if (base != null) {
      if (depth == MAX_EXTENDS || layers.size() > MAX_LAYERS) {
        throw CommandException.badUsage(
            source + ": services extend each other in a circle, or too often; remove one extends");
      }
      String other = literal(map(base).get("file"));
      if (!other.isEmpty()
          && !origin.anchor().resolveSibling(other).equals(source.resolveSibling(other))) {
        // Versions of Compose differ in the folder from which they start.
        check.checkUnresolved("extends in a Compose file of a second folder");
      }
      Path from = source.resolveSibling(other);
      Origin among =
          other.isEmpty() ? origin : new Origin(from, from, read(source + ": extends", from));
      String baseName =
          literal(base instanceof Map<?, ?> reference ? reference.get("service") : base);
      for (Map<?, ?> document : among.documents()) {
        for (var each : map(document.get("services")).entrySet()) {
          if (text(each.getKey()).equals(baseName)) {
            define(name, among, map(each.getValue()), depth + 1);
          }
        }
      }
    }
    layers.add(service);
    for (Path each : variableFiles(name, service, origin.anchor())) {
      fromFiles.computeIfAbsent(name, first -> new LinkedHashMap<>()).putAll(variables.read(each));
    }
  }

  /** Checks the files of variables and of labels. A refusal matters only if the service runs. */
  private List<Path> variableFiles(String name, Map<?, ?> service, Path source) throws IOException {
    try {
      checkedFiles(service.get("label_file"), source);
      List<Path> named = checkedFiles(service.get("env_file"), source);
      List<Path> files = new ArrayList<>();
      for (Path each : named) {
        standIns.forRequired(each).ifPresent(files::add);
      }
      envFiles.computeIfAbsent(name, first -> new ArrayList<>()).addAll(files);
      if (!files.equals(named)) {
        withStandIns.add(name);
      }
      return files;
    } catch (CommandException refused) {
      refusals.putIfAbsent(name, refused);
      return List.of();
    }
  }

  /** The files of variables of each service that needs a stand-in, and has no refused file. */
  Map<String, List<Path>> replacedFiles() {
    Map<String, List<Path>> replaced = new LinkedHashMap<>(envFiles);
    replaced.keySet().retainAll(withStandIns);
    replaced.keySet().removeAll(refusals.keySet());
    return replaced;
  }

  private List<Path> checkedFiles(@Nullable Object entries, Path source)
      throws CommandException, IOException {
    List<Path> files = new ArrayList<>();
    for (Object entry : list(entries)) {
      Path each =
          source.resolveSibling(
              literal(entry instanceof Map<?, ?> fields ? fields.get("path") : entry));
      check.checkPath(each);
      files.add(each);
    }
    return files;
  }

  /** Compose expands a tilde, fetches a URL, and knows more variables than this class. */
  private String literal(@Nullable Object value) throws CommandException {
    if (value != null && !(value instanceof String name && name.matches("[^~$:!]*"))) {
      check.checkUnresolved(value + " by a name that is not literal");
    }
    return text(value);
  }

  /** The services that start: those without a profile, or with one in COMPOSE_PROFILES. */
  List<Service> services() {
    List<String> active = List.of(inherited("COMPOSE_PROFILES").split(" *, *"));
    List<Service> services = new ArrayList<>();
    for (Map.Entry<String, List<Map<?, ?>>> each : definitions.entrySet()) {
      List<String> profiles =
          each.getValue().stream()
              .flatMap(layer -> list(layer.get("profiles")).stream())
              .map(this::text)
              .toList();
      if (profiles.isEmpty() || active.contains("*") || !Collections.disjoint(profiles, active)) {
        services.add(service(each.getKey(), each.getValue()));
      }
    }
    return services;
  }

  private Service service(String name, List<Map<?, ?>> layers) {
    Map<Object, @Nullable Object> merged = new LinkedHashMap<>();
    Map<String, String> environment = new LinkedHashMap<>(fromFiles.getOrDefault(name, Map.of()));
    List<Service.Port> ports = new ArrayList<>();
    for (Map<?, ?> layer : layers) {
      merged.putAll(layer);

      list(layer.get("ports")).forEach(port -> ports.addAll(ports(port)));
      list(layer.get("expose")).forEach(port -> ports.addAll(ports(port)));
    }
    layers.forEach(layer -> addEnvironment(layer.get("environment"), environment));
    Map<String, List<String>> commands = new LinkedHashMap<>();
    List.of("entrypoint", "command").forEach(key -> commands.put(key, words(merged.get(key))));
    Object build = merged.get("build");
    String replicas = text(map(merged.get("deploy")).get("replicas")) + text(merged.get("scale"));
    return new Service(
        name,
        build == null
            ? text(merged.get("image"))
            : text(build) + text(map(build).get("context")) + text(map(build).get("dockerfile")),
        build != null,
        Stream.of(name, text(merged.get("container_name")), text(merged.get("hostname")))
            .filter(host -> !host.isEmpty())
            .toList(),
        environment,
        commands,
        ports,
        text(merged.get("network_mode")).equals("host"),
        !replicas.matches("1*"));
  }

  private void addEnvironment(@Nullable Object given, Map<String, String> into) {
    if (given instanceof Map<?, ?> map) {
      map.forEach(
          (name, value) ->
              into.put(text(name), value == null ? inherited(text(name)) : text(value)));
      return;
    }
    for (Object entry : list(given)) {
      String[] parts = text(entry).split("=", 2);
      into.put(parts[0], parts.length == 2 ? parts[1] : inherited(parts[0]));
    }
  }

  private String inherited(String name) {
    return variables.values().getOrDefault(name, "");
  }

  private List<Service.Port> ports(Object entry) {
    String mapping =
        entry instanceof Map<?, ?> fields
            ? text(fields.get("host_ip"))
                + ":"
                + text(fields.get("published"))
                + ":"
                + text(fields.get("target"))
            : text(entry);
    Matcher parts = PORTS.matcher(mapping.strip());
    if (!parts.matches()) {
      return List.of();
    }
    boolean reachable =
        parts.group(2) != null && LOOPBACK.contains(Objects.requireNonNullElse(parts.group(1), ""));
    int first = port(parts.group(3));
    int last = parts.group(4) == null ? first : port(parts.group(4));
    List<Service.Port> ports = new ArrayList<>();
    for (int step = 0; step <= Math.min(last - first, MAX_RANGE); step++) {
      ports.add(new Service.Port(reachable ? port(parts.group(2)) + step : 0, first + step));
    }
    return ports;
  }

  static int port(String digits) {
    if (digits.length() > 5 || Integer.parseInt(digits) > MAX_PORT) {
      throw new IllegalArgumentException("port " + digits + " is impossible; use 1 to " + MAX_PORT);
    }
    return Integer.parseInt(digits);
  }

  private List<String> words(@Nullable Object command) {
    return command instanceof List<?> list
        ? list.stream().map(this::text).toList()
        : CommandTemplate.split(text(command));
  }

  /** A scalar with its variables substituted; empty for anything else. */
  private String text(@Nullable Object value) {
    return value == null || value instanceof Map || value instanceof Collection
        ? ""
        : variables.fill(value.toString());
  }

  private static Map<?, ?> map(@Nullable Object value) {
    return value instanceof Map<?, ?> map ? map : Map.of();
  }

  private static List<?> list(@Nullable Object value) {
    return value instanceof List<?> list
        ? list.stream().filter(Objects::nonNull).toList()
        : Optional.ofNullable(value).stream().toList();
  }
}
