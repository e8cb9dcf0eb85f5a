package io.quorate.checker.compose;

import io.quorate.checker.external.RouteFinder;
import io.quorate.checker.external.SettingsFile;
import io.quorate.checker.external.TargetFile;
import io.quorate.checker.verdict.Guess;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A target file and its override file, derived from a Compose file, with a comment on each guess.
 */
public final class TargetDraft {
  public static final String TARGET = "quorate.target";
  public static final String OVERRIDE = "quorate.override.yml";

  /** Begins the comment on a line that the Compose file did not settle. */
  public static final String CHECK = "CHECK: ";

  private static final int USUAL_PORT = 8000;
  private static final String QUORUM =
      "(?!.*(READ|ELECT|VOTE|MAX|USE_|ENABLE)).*QUORUM(_?(SIZE|COUNT|WRITE|W|N))?|W|.*WRITE_CONCERN|(MIN|REQUIRED)_(ACKS|CONFIRMATIONS)|ACKS_REQUIRED";
  private static final String MAYBE_QUORUM = "(?!.*(READ|TIME|_MS)).*(QUORUM|ACKS).*";

  private final List<String> compose;
  private final boolean builds;
  private final @Nullable SettingsFile own;
  private final Roles roles;
  private final OverrideFile override;
  private final List<NodeUrl> urls = new ArrayList<>();
  private final TargetText text = new TargetText();

  /**
   * Drafts the nodes and the commands for a store that its author runs.
   *
   * @param directory where the two files will be, and their commands will run
   * @param previousOverride the text of an override file that will be replaced
   */
  public static TargetDraft inPlace(ComposeProject project, Path directory, String previousOverride)
      throws CommandException, IOException {
    List<String> words = new ArrayList<>(project.program);
    for (Path file : project.files) {
      Path real = Folders.real(file.resolveSibling(".")).resolve(file.getFileName());
      String path = Folders.real(directory).relativize(real).toString();
      words.addAll(List.of("-f", path.startsWith("-") ? "./" + path : path));
    }
    words.addAll(List.of("-f", OVERRIDE));
    return new TargetDraft(project, words, previousOverride, null);
  }

  /**
   * The same for a copy of the project that publishes no ports, and that the caller builds.
   *
   * @param compose the start of each command, which names the copy and the override file
   * @param ownFile the student's target file, if there is one
   */
  public static TargetDraft ofCopy(
      ComposeProject project, List<String> compose, @Nullable Path ownFile)
      throws CommandException {
    return new TargetDraft(project, compose, null, ownFile);
  }

  private TargetDraft(
      ComposeProject project,
      List<String> compose,
      @Nullable String previousOverride,
      @Nullable Path ownFile)
      throws CommandException {
    this.compose = compose;
    Path main = project.files.get(0);
    own = ownFile == null ? null : new SettingsFile(ownFile);
    Optional<Roles> given =
        ownFile == null ? Optional.empty() : Roles.of(new TargetFile(ownFile), project.services);
    roles = given.isPresent() ? given.get() : Roles.of(main, project.services);
    builds = previousOverride != null && roles.nodes().stream().anyMatch(Service::isBuilt);
    override = new OverrideFile(roles, project.services, previousOverride);
    text.comment(project.origin);
    String name = Folders.name(main.resolveSibling("."));
    text.set("name", '"' + name.replaceAll("[^\\p{L}\\p{N} ._-]", "_") + '"');
    if (own != null) {
      text.adopt(own);
    }
    try {
      addNodes();
    } catch (IllegalArgumentException impossible) {
      throw CommandException.badUsage(main + ": " + impossible.getMessage());
    }
    if (!text.isAdopted("quorum.request")) {
      addQuorum();
    }
    text.set("startup", "5m");
    addOutage();
  }

  private List<String> own(String... names) {
    return own == null ? List.of() : own.values(names);
  }

  private void addNodes() {
    int usual =
        roles.nodes().stream()
            .flatMap(node -> override.innerPort(node).stream())
            .findFirst()
            .orElse(USUAL_PORT);
    for (Service node : roles.nodes()) {
      List<Integer> several = roles.sharedBy(node);
      for (int port :
          several.isEmpty() ? List.of(override.clientPort(node).orElse(usual)) : several) {
        urls.add(new NodeUrl(OverrideFile.HOST, override.reach(node, port)));
      }
    }
    text.paragraph();
    text.comment(
        "The leader is the service "
            + roles.leader().name()
            + "; the followers are "
            + names(roles.followers())
            + ".");
    List<Service> guessed =
        roles.nodes().stream().filter(node -> override.innerPort(node).isEmpty()).toList();
    if (!guessed.isEmpty()) {
      text.comment(CHECK + "guessed port " + usual + " inside " + names(guessed) + ".");
    }
    text.set("leader", urls.get(0).toString());
    text.set(
        "followers",
        urls.stream().skip(1).map(NodeUrl::toString).collect(Collectors.joining(", ")));
  }

  private static String names(List<Service> services) {
    return services.stream().map(Service::name).collect(Collectors.joining(", "));
  }

  private void addQuorum() {
    String ownCommand = String.join(" ", own("quorum.command", "quorum.server"));
    Matcher variable = Pattern.compile("(\\w+)=\\{w").matcher(ownCommand);
    String known = variable.find() ? QUORUM + "|" + variable.group(1) : QUORUM;
    Service leader = roles.leader();
    boolean certain = leader.has(known, "\\d*");
    String key = certain ? known : MAYBE_QUORUM;
    for (Service node : roles.nodes()) {
      node.findAll(key, "\\d*").forEach(quorum -> override.setQuorum(node, quorum));
    }
    List<Service.Parameter> found = leader.findAll(key, "\\d*");
    text.paragraph();
    if (found.isEmpty()) {
      override.setQuorum(leader, new Service.Parameter("WRITE_QUORUM", ""));
      text.doubt(
          Guess.QUORUM,
          "found no quorum setting. " + OVERRIDE + " sets WRITE_QUORUM; the store must read that.");
    } else {
      text.comment(
          OVERRIDE
              + " replaces "
              + found
              + " for each quorum. If that counts the leader, write {w+1}.");
      // Compose may have filled the variable into an argument, where the override cannot reach it.
      Service.Parameter first = found.get(0);
      if (!certain
          || (!first.isFlag()
              && leader.words().stream()
                  .anyMatch(word -> word.matches("(.*=)?" + first.value())))) {
        text.doubt(Guess.QUORUM, "the leader may take its quorum from elsewhere.");
      }
    }
    String assignment = OverrideFile.QUORUM + (ownCommand.contains("{w+1}") ? "={w+1}" : "={w}");
    text.set("quorum.command", Stream.concat(Stream.of(assignment), up().stream()).toList());
  }

  private void addOutage() {
    Service victim = roles.followers().get(roles.followers().size() - 1);
    String last = victim.name();
    text.paragraph();
    if (!roles.sharedBy(victim).isEmpty()) {
      text.comment("The sweep stops no follower, because " + last + " runs several.");
      return;
    }
    text.comment("The sweep stops " + last + " for a while, and starts it again.");
    text.set("follower.stop", compose(List.of("kill", last)));
    text.set("follower.start", compose(List.of("start", last)));
  }

  /** The command that starts the nodes, from the directory of the target file. */
  public List<String> up() {
    List<String> words = new ArrayList<>(List.of("up", "-d", "--force-recreate", "--timeout", "1"));
    if (builds) {
      words.add("--build");
    }
    words.addAll(services());
    return compose(words);
  }

  private List<String> compose(List<String> arguments) {
    return Stream.concat(compose.stream(), arguments.stream()).toList();
  }

  public List<String> services() {
    return roles.nodes().stream().map(Service::name).toList();
  }

  /** The leader's, then the followers'. */
  public List<NodeUrl> urls() {
    return List.copyOf(urls);
  }

  /**
   * Adds the routes and the delay, and returns whether the routes were found.
   *
   * @param finder null if the store is not running, and so can verify nothing
   */
  public boolean complete(@Nullable RouteFinder finder) {
    DelayDraft delay = new DelayDraft(roles, override, text);
    List<DelayGuess> delays = delay.candidates();
    RouteFinder.Routes routes = new RouteFinder.Routes(null, null, null, false);
    OptionalDouble deliveryMs = OptionalDouble.empty();
    if (finder != null) {
      List<NodeUrl> followers = urls.subList(1, urls.size());
      long longestMs = delays.isEmpty() ? 1000 : delays.get(0).maxMs().longValue();
      routes = finder.find(urls.get(0), followers, Duration.ofMillis(longestMs));
      if (!delays.stream().allMatch(DelayGuess::hasUnit)) {
        deliveryMs =
            finder.deliveryMs(
                urls.get(0), followers.stream().filter(finder::responds).toList(), routes);
      }
    }
    text.paragraph();
    if (!roles.disputed().isEmpty()) {
      text.doubt(Guess.ROLES, "the signs of the role of " + names(roles.disputed()) + " conflict.");
    }
    delay.add(deliveryMs, own("unverified").contains("delay") ? List.of() : own("delay"));
    if (override.copiesCommand()) {
      text.comment(
          OVERRIDE + " copies a command. If you change its flags, repeat quorate target --force.");
    }
    text.paragraph();
    addRoutes(
        routes, finder == null ? "the store is not running" : "found none on the running store");
    return routes.read() != null;
  }

  private void addRoutes(RouteFinder.Routes routes, String unknown) {
    if (routes.write() == null) {
      text.comment(CHECK + "enter the write route; " + unknown + ".");
    } else if (routes.read() == null) {
      text.comment(
          CHECK + "the store accepted " + routes.write() + ", but no read found the value.");
    } else if (routes.inDoubt() && !text.isAdopted("write")) {
      text.doubt(
          Guess.ROUTES,
          routes.write() + " was not seen to reach a follower; it may not be for clients.");
    } else {
      text.comment("The running store confirmed " + routes.write() + ".");
    }
    text.set("write", Objects.requireNonNullElse(routes.write(), TargetFile.WRITE_EXAMPLE));
    if (routes.read() == null) {
      text.comment(CHECK + "enter the read route; " + unknown + ".");
    } else {
      text.comment("The leader returned the value for " + routes.read() + ".");
    }
    text.set("read", Objects.requireNonNullElse(routes.read(), TargetFile.READ_EXAMPLE));
    if (routes.followerRead() != null
        && !routes.followerRead().equals(routes.read())
        && !text.isAdopted("read")) {
      text.comment("The followers need " + routes.followerRead() + ".");
      text.set("follower.read", routes.followerRead());
    }
  }

  /** What was found, and what was guessed. */
  public List<String> comments() {
    return List.copyOf(text.comments);
  }

  public String targetText() {
    return text.toString();
  }

  public String overrideText() {
    return override.text();
  }
}
