package io.quorate.checker.compose;

import io.quorate.checker.external.CommandTemplate;
import io.quorate.checker.external.SettingsFile;
import io.quorate.command.CommandException;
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
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads the services of Compose files, or of what {@code docker compose config} makes of them. */
final class ComposeFile {

  private static final Pattern PORTS =
      Pattern.compile("(?:(?:(.*):)?(?:(\\d+)(?:-\\d+)?)?:)?(\\d+)(?:-(\\d+))?(?:/tcp)?");

  private static final List<String> LOOPBACK = List.of("", "0.0.0.0", "127.0.0.1");
  private static final int MAX_ALIASES = 500;
  private static final int MAX_EXTENDS = 10;
  private static final int MAX_RANGE = 50;
  private static final int MAX_SERVICES = 64;
  private static final int MAX_PORT = 65_535;

  private final Path file;
  private final Variables variables;

  /** Every file that was read, or that Compose would read. */
  final Set<Path> sources = new LinkedHashSet<>();

  /** References that Compose may resolve to files which {@link #sources} lacks. */
  final List<String> unresolved = new ArrayList<>();

  /** The definitions of each service; a later one overrides an earlier one. */
  private final Map<String, List<Map<?, ?>>> definitions = new LinkedHashMap<>();

  /**
   * @param file the main file, which messages name and relative paths start from
   */
  ComposeFile(Path file, Variables variables) {
    this.file = file;
    this.variables = variables;
  }

  void add(Path source, Map<?, ?> document) throws CommandException {
    if (document.containsKey("include")) {
      unresolved.add("include");
    }
    Map<?, ?> services = map(document.get("services"));
    if (services.size() > MAX_SERVICES) {
      throw new IllegalArgumentException(
          "has " + services.size() + " services; keep at most " + MAX_SERVICES);
    }
    for (Map.Entry<?, ?> service : services.entrySet()) {
      String name = text(service.getKey());
      if (!name.matches("\\w[\\w.-]*")) {
        throw CommandException.flag(
            source + ": services", name, "a name of letters, digits, '.', '_' and '-'");
      }
      definitions
          .computeIfAbsent(name, first -> new ArrayList<>())
          .addAll(withBases(source, services, map(service.getValue()), 0));
    }
  }

  private List<Map<?, ?>> withBases(Path source, Map<?, ?> services, Map<?, ?> service, int depth)
      throws CommandException {
    List<Map<?, ?>> all = new ArrayList<>();
    sources.add(source);
    for (String name : variableFiles(service)) {
      sources.add((depth == 0 ? file : source).resolveSibling(name));
    }
    Object base = service.get("extends");
    if (base != null) {
      if (depth == MAX_EXTENDS) {
        throw CommandException.badUsage(
            source + ": services extend each other in a circle; remove one extends");
      }
      String other = path(map(base).get("file"));
      Path from = other.isEmpty() ? source : source.resolveSibling(other);
      Map<?, ?> among =
          other.isEmpty()
              ? services
              : map(
                  parse(from, SettingsFile.text(source + ": extends", from, "Compose file"))
                      .get("services"));
      String name = text(base instanceof Map<?, ?> reference ? reference.get("service") : base);
      all.addAll(withBases(from, among, map(among.get(name)), depth + 1));
    }
    all.add(service);
    return all;
  }

  private List<String> variableFiles(Map<?, ?> service) {
    return list(service.get("env_file")).stream()
        .map(entry -> path(entry instanceof Map<?, ?> fields ? fields.get("path") : entry))
        .toList();
  }

  /** Compose expands a tilde, fetches a URL, and knows more variables than this class. */
  private String path(@Nullable Object value) {
    if (value != null && !(value instanceof String name && name.matches("[^~$:!]*"))) {
      unresolved.add(text(value) + " by a path that is not literal");
    }
    return text(value);
  }

  static Map<?, ?> parse(Path source, String yaml) throws CommandException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(MAX_ALIASES);
    DumperOptions unused = new DumperOptions();
    // Scalars keep their spelling: YAML 1.1 would read the ports 8001:22 as a number in base 60.
    Resolver resolver =
        new Resolver() {
          @Override
          protected void addImplicitResolvers() {
            addImplicitResolver(Tag.BOOL, Pattern.compile("true|false"), "tf");
            addImplicitResolver(Tag.INT, Pattern.compile("0|-?[1-9]\\d{0,17}"), "-0123456789");
            addImplicitResolver(Tag.MERGE, MERGE, "<");
            addImplicitResolver(Tag.NULL, NULL, "~nN\0");
            addImplicitResolver(Tag.NULL, EMPTY, null);
          }
        };
    try {
      return map(
          new Yaml(new SafeConstructor(options), new Representer(unused), unused, options, resolver)
              .load(yaml));
    } catch (YAMLException invalid) {
      String problem =
          invalid instanceof MarkedYAMLException marked && marked.getProblemMark() != null
              ? ":" + (marked.getProblemMark().getLine() + 1) + ": " + marked.getProblem()
              : ": " + invalid.getMessage();
      throw CommandException.badUsage(
          source + problem.replaceAll("\\p{Cc}+", " ") + "; correct the YAML");
    }
  }

  /** The services that start: those without a profile, or with one in COMPOSE_PROFILES. */
  List<Service> services() throws CommandException {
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

  private Service service(String name, List<Map<?, ?>> layers) throws CommandException {
    Map<Object, @Nullable Object> merged = new LinkedHashMap<>();
    Map<String, String> environment = new LinkedHashMap<>();
    List<Service.Port> ports = new ArrayList<>();
    for (Map<?, ?> layer : layers) {
      merged.putAll(layer);
      for (String path : variableFiles(layer)) {
        environment.putAll(variables.read(file.resolveSibling(path)));
      }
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
