package io.quorate.checker.compose;

import io.quorate.charts.json.Json;
import io.quorate.checker.external.RouteFinder;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A target file and its override file, derived from a Compose file, with a comment on each guess.
 */
public final class TargetDraft {
  public static final String TARGET = "quorate.target";
  public static final String OVERRIDE = "quorate.override.yml";

  /** Begins the comment on a line that the Compose file did not settle. */
  public static final String CHECK = "CHECK: ";

  private static final int USUAL_PORT = 8000;
  private static final BigDecimal SHORT_DELAY_MS = BigDecimal.valueOf(40);
  private static final BigDecimal MAX_DELAY_MS = BigDecimal.valueOf(10_000);

  /** The likeliest first. */
  private static final List<String> QUORUM_NAMES =
      List.of(
          "WRITE_?QUORUM",
          "(?!.*(READ|TIME|_MS)).*QUORUM.*",
          "W|.*WRITE_CONCERN|(MIN|REQUIRED)_(ACKS|CONFIRMATIONS)|ACKS_REQUIRED");

  private final List<Path> files;
  private final Path directory;
  private final List<String> program;
  private final Roles roles;
  private final OverrideFile override;
  private final List<NodeUrl> urls = new ArrayList<>();
  private final List<String> comments = new ArrayList<>();
  private final StringBuilder text = new StringBuilder();
  private Duration longestDelay = Duration.ofSeconds(1);

  /** The Compose file that a path stands for, and its own override file if it has one. */
  public static List<Path> locate(Path given) throws CommandException {
    return ComposeFile.locate(given);
  }

  /**
   * Drafts all settings but the routes.
   *
   * @param files as {@link #locate} returns them
   * @param directory where the two files will be, and their commands will run
   * @param previousOverride the text of an override file that will be replaced
   */
  public TargetDraft(
      List<Path> files, Path directory, Map<String, String> environment, String previousOverride)
      throws CommandException {
    this.files = files;
    this.directory = directory.toAbsolutePath().normalize();
    Optional<ComposeProgram> compose = ComposeProgram.installed(environment);
    program = compose.map(ComposeProgram::words).orElse(ComposeProgram.PLUGIN);
    List<Service> services = read(compose, environment);
    roles = Roles.of(files.get(0), services);
    override = new OverrideFile(roles, services, previousOverride);
    addNodes();
    addDelay();
    addCommands();
  }

  private List<Service> read(Optional<ComposeProgram> compose, Map<String, String> environment)
      throws CommandException {
    Path main = files.get(0);
    Variables shell = new Variables(environment);
    ComposeFile file = new ComposeFile(main, shell.over(shell.read(main.resolveSibling(".env"))));
    Optional<String> config = compose.flatMap(installed -> installed.config(files));
    if (config.isPresent()) {
      file.add(main, config.get());
    } else {
      for (Path each : files) {
        file.add(each);
      }
    }
    String name = String.join(" ", program);
    comment(
        config.isPresent()
            ? "From " + main.getFileName() + ", as " + name + " config reads it."
            : (compose.isPresent()
                    ? CHECK + name + " config fails; run it to see why"
                    : "Found no Docker Compose")
                + ". Quorate has read "
                + main.getFileName()
                + " itself.");
    set(
        "name",
        '"'
            + String.valueOf(
                    Objects.requireNonNull(main.toAbsolutePath().normalize().getParent())
                        .getFileName())
                .replaceAll("[^\\p{L}\\p{N} ._-]", "_")
            + '"');
    return file.services();
  }

  private void addNodes() {
    Optional<Integer> anyPort =
        roles.nodes().stream().flatMap(node -> override.innerPort(node).stream()).findFirst();
    List<String> published = new ArrayList<>();
    List<String> guessed = new ArrayList<>();
    for (Service node : roles.nodes()) {
      List<Integer> several = roles.sharedBy(node);
      if (!several.isEmpty()) {
        several.forEach(
            inner -> urls.add(new NodeUrl(OverrideFile.HOST, override.reach(node, inner))));
        continue;
      }
      Optional<Integer> port = override.publishedPort(node);
      int inner = override.innerPort(node).or(() -> anyPort).orElse(USUAL_PORT);
      if (override.innerPort(node).isEmpty()) {
        guessed.add(node.name());
      }
      if (port.isEmpty() && !node.usesHostNetwork()) {
        published.add(node.name());
        port = Optional.of(override.publish(node, inner));
      }
      urls.add(new NodeUrl(OverrideFile.HOST, port.orElse(inner)));
    }
    text.append('\n');
    comment(
        "The leader is the service "
            + roles.leader().name()
            + "; the followers are "
            + String.join(", ", names(roles.followers()))
            + ".");
    if (!published.isEmpty()) {
      comment(OVERRIDE + " publishes the ports of " + String.join(", ", published) + ".");
    }
    if (!guessed.isEmpty()) {
      comment(
          CHECK
              + "guessed port "
              + anyPort.orElse(USUAL_PORT)
              + " inside "
              + String.join(", ", guessed)
              + ".");
    }
    set("leader", urls.get(0).toString());
    set(
        "followers",
        urls.stream().skip(1).map(NodeUrl::toString).collect(Collectors.joining(", ")));
  }

  private static List<String> names(List<Service> services) {
    return services.stream().map(Service::name).toList();
  }

  private void addDelay() {
    Optional<DelayGuess> found =
        roles.nodes().stream()
            .flatMap(node -> DelayGuess.of(node).stream())
            .filter(
                delay ->
                    delay.minMs().compareTo(delay.maxMs()) <= 0
                        && delay.maxMs().compareTo(MAX_DELAY_MS) <= 0)
            .findFirst();
    text.append('\n');
    if (found.isEmpty()) {
      comment(
          CHECK
              + "found no delay of up to 10 s, and assumed the assignment's. Enter what the store injects.");
      set("delay", "0-1000 ms");
      return;
    }
    DelayGuess delay = found.get();
    comment(
        delay.hasUnit()
            ? "The delay is " + delay.range() + ", from " + delay.source() + "."
            : CHECK
                + "guessed the unit of "
                + delay.source()
                + ", and so a delay of "
                + delay.range()
                + ".");
    if (delay.maxMs().compareTo(SHORT_DELAY_MS) < 0) {
      comment(
          CHECK
              + "so short a delay leaves several verdicts open. Raise it to 0-1000 ms, in the Compose file and here.");
    }
    set("delay", delay.range());
    longestDelay = Duration.ofMillis(delay.maxMs().longValue());
  }

  private void addCommands() {
    Optional<Service.Parameter> quorum =
        roles.nodes().stream().flatMap(node -> quorumOf(node).stream()).findFirst();
    Service.Parameter usual = new Service.Parameter("WRITE_QUORUM", "");
    override.setQuorum(
        roles.leader(),
        quorumOf(roles.leader()).or(() -> quorum.filter(found -> !found.isFlag())).orElse(usual));
    roles
        .followers()
        .forEach(node -> quorumOf(node).ifPresent(own -> override.setQuorum(node, own)));
    text.append('\n');
    comment(
        quorum
            .map(
                found ->
                    OVERRIDE
                        + " replaces "
                        + found
                        + " for each quorum. If that counts the leader, write {w+1}.")
            .orElse(
                CHECK
                    + "found no quorum setting. "
                    + OVERRIDE
                    + " sets WRITE_QUORUM; the store must read that."));
    set(
        "quorum.command",
        command(Stream.concat(Stream.of(OverrideFile.QUORUM + "={w}"), up().stream()).toList()));
    set("startup", "5m");
    Service victim = roles.followers().get(roles.followers().size() - 1);
    String last = victim.name();
    text.append('\n');
    if (!roles.sharedBy(victim).isEmpty()) {
      comment("The sweep stops no follower, because " + last + " runs several.");
      return;
    }
    comment("The sweep stops " + last + " for a while, and starts it again.");
    set("follower.stop", command(compose(List.of("kill", last))));
    set("follower.start", command(compose(List.of("start", last))));
  }

  private static Optional<Service.Parameter> quorumOf(Service node) {
    return QUORUM_NAMES.stream().flatMap(name -> node.find(name, "\\d*").stream()).findFirst();
  }

  /** The command that starts the nodes, from the directory of the target file. */
  public List<String> up() {
    List<String> words = new ArrayList<>(List.of("up", "-d", "--force-recreate", "--timeout", "1"));
    if (roles.nodes().stream().anyMatch(Service::isBuilt)) {
      words.add("--build");
    }
    words.addAll(names(roles.nodes()));
    return compose(words);
  }

  private List<String> compose(List<String> arguments) {
    List<String> words = new ArrayList<>(program);
    for (Path file : files) {
      String path = directory.relativize(file.toAbsolutePath().normalize()).toString();
      words.addAll(List.of("-f", path.startsWith("-") ? "./" + path : path));
    }
    words.addAll(List.of("-f", OVERRIDE));
    words.addAll(arguments);
    return words;
  }

  /** Plain words, or a JSON list whose escapes the target file's reader leaves as they are. */
  private static String command(List<String> words) {
    return words.stream().allMatch(word -> word.matches("[\\w=./{}-]+"))
        ? String.join(" ", words)
        : Json.compact(words)
            .chars()
            .mapToObj(
                each ->
                    each <= '~'
                        ? Character.toString(each)
                        : "\\u" + Integer.toHexString(0x10000 | each).substring(1))
            .collect(Collectors.joining());
  }

  /**
   * Adds the lines {@code write} and {@code read}, from the store; returns whether it is running.
   */
  public boolean addRoutes(RouteFinder finder) {
    RouteFinder.Routes routes =
        finder.find(urls.get(0), urls.subList(1, urls.size()), longestDelay);
    text.append('\n');
    String unknown =
        routes.running() ? "found none on the running store" : "the store is not running";
    if (routes.write() == null) {
      comment(CHECK + "enter the write route; " + unknown + ".");
    } else if (routes.read() == null) {
      comment(CHECK + "the store accepted " + routes.write() + ", but no read found the value.");
    } else {
      comment("The running store confirmed " + routes.write() + ".");
    }
    set(
        "write",
        Objects.requireNonNullElse(
            routes.write(), "POST /set {\"key\": \"{key}\", \"value\": \"{value}\"}"));
    if (routes.read() == null) {
      comment(CHECK + "enter the read route; " + unknown + ".");
    } else {
      comment("The leader returned the value for " + routes.read() + ".");
    }
    set("read", Objects.requireNonNullElse(routes.read(), "GET /get/{key}"));
    if (routes.followerRead() != null && !routes.followerRead().equals(routes.read())) {
      comment("The followers need " + routes.followerRead() + ".");
      set("follower.read", routes.followerRead());
    }
    return routes.running();
  }

  private void comment(String line) {
    String printable = line.replaceAll("[\\p{Cc}\\p{Cf}\\p{Zl}\\p{Zp}]", "?");
    comments.add(printable);
    text.append("# ").append(printable).append('\n');
  }

  private void set(String name, String value) {
    text.append(name).append(" = ").append(value).append('\n');
  }

  /** What was found, and what was guessed. */
  public List<String> comments() {
    return List.copyOf(comments);
  }

  public String targetText() {
    return "# Written by quorate target; docs/learn/target.md explains the settings.\n" + text;
  }

  public String overrideText() {
    return override.text();
  }
}
