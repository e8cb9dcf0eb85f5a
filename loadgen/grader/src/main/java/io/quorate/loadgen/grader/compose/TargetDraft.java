package io.quorate.loadgen.grader.compose;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.Corrections;
import io.quorate.loadgen.grader.external.RouteFinder;
import io.quorate.loadgen.grader.external.TargetFile;
import io.quorate.loadgen.grader.verdict.Guess;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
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

  private final List<String> compose;
  private final boolean inPlace;
  private final boolean builds;
  private final Corrections own;
  private final Roles roles;
  private final OverrideFile override;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final List<NodeUrl> urls = new ArrayList<>();
  private final TargetText text;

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
    return new TargetDraft(project, words, previousOverride, new Corrections(null));
  }

  /**
   * The same for a copy of the project that publishes no ports, and that the caller builds.
   *
   * @param compose the start of each command, which names the copy and the override file
   */
  public static TargetDraft ofCopy(ComposeProject project, List<String> compose, Corrections own)
      throws CommandException {
    return new TargetDraft(project, compose, null, own);
  }

  private TargetDraft(
      ComposeProject project,
      List<String> compose,
      @Nullable String previousOverride,
      Corrections own)
      throws CommandException {
    this.compose = compose;
    Path main = project.files.get(0);
    this.own = own;
    inPlace = previousOverride != null;
    List<Endpoint> leader = Endpoint.of(own.leader().stream().toList(), project.services);
    List<Endpoint> followers = Endpoint.of(own.followers(), project.services);
    roles = Roles.of(main, project.services, leader, followers);
    text =
        new TargetText(
            inPlace
                ? "Written by quorate target"
                : "Each run of quorate grade replaces this file in its results. Corrections go into "
                    + Corrections.PLACE);
    builds = inPlace && roles.nodes().stream().anyMatch(Service::isBuilt);
    override = new OverrideFile(roles, project.services, previousOverride);
    if (inPlace) {
      text.comment(
          "From "
              + main.getFileName()
              + ", as "
              + String.join(" ", project.program)
              + " config reads it.");
    }
    String name = Folders.name(main.resolveSibling("."));
    text.set("name", '"' + name.replaceAll("[^\\p{L}\\p{N} ._-]", "_") + '"');
    text.adopt(own);
    boolean unmatched =
        (own.has("leader") && leader.isEmpty()) || followers.size() < own.followers().size();
    if (unmatched && !isDraft(own)) {
      text.note(
          "A URL in "
              + Corrections.PLACE
              + " matches no service, so its line was ignored. Write each as http://SERVICE:PORT, with the port inside the container.");
    }
    try {
      addNodes(Stream.concat(leader.stream(), followers.stream()).toList());
    } catch (IllegalArgumentException impossible) {
      throw CommandException.badUsage(main + ": " + impossible.getMessage());
    }
    if (!text.isAdopted("quorum.request")) {
      addQuorum(project);
    }
    text.set("startup", "5m");
    addOutage();
  }

  /**
   * Whether the file began as a draft. Its ports are then stale, and it confirms each guess whose
   * line {@code unverified} is gone.
   */
  static boolean isDraft(Corrections own) {
    return own.quorumName().equals(Optional.of(OverrideFile.QUORUM));
  }

  private void addNodes(List<Endpoint> given) {
    int usual =
        roles.nodes().stream()
            .flatMap(node -> override.innerPort(node).stream())
            .findFirst()
            .orElse(given.isEmpty() ? USUAL_PORT : given.get(0).port());
    List<Service> guessed = new ArrayList<>();
    for (Service node : roles.nodes()) {
      List<Endpoint> ofNode = given.stream().filter(each -> each.service().equals(node)).toList();
      if (ofNode.isEmpty()) {
        List<Integer> several = roles.sharedBy(node);
        List<Integer> ports =
            several.isEmpty() ? List.of(override.clientPort(node).orElse(usual)) : several;
        ofNode = ports.stream().map(port -> new Endpoint(node, port, "")).toList();
        if (override.innerPort(node).isEmpty()) {
          guessed.add(node);
        }
      }
      endpoints.addAll(ofNode);
    }
    for (Endpoint each : endpoints) {
      urls.add(
          new NodeUrl(
              OverrideFile.HOST, override.reach(each.service(), each.port()), false, each.path()));
    }
    text.paragraph();
    text.comment(
        "The leader is the service "
            + roles.leader().name()
            + "; the followers are "
            + names(roles.followers())
            + ".");

    if (!guessed.isEmpty()) {
      text.comment(CHECK + "guessed port " + usual + " inside " + names(guessed) + ".");
    }
    text.set("leader", urls.get(0).toString());
    text.set(
        "followers",
        own.countsFollowers()
            ? own.values("followers").get(0)
            : urls.stream().skip(1).map(NodeUrl::toString).collect(Collectors.joining(", ")));
  }

  private static String names(List<Service> services) {
    return services.stream().map(Service::name).collect(Collectors.joining(", "));
  }

  private void addQuorum(ComposeProject project) throws CommandException {
    text.paragraph();
    new QuorumDraft(roles, override, text).add(project, own);
    text.set("quorum.command", withQuorum(up()));
  }

  private List<String> withQuorum(List<String> command) {
    String assignment = OverrideFile.QUORUM + (own.quorumCountsLeader() ? "={w+1}" : "={w}");
    return Stream.concat(Stream.of(assignment), command.stream()).toList();
  }

  /** The command that sets the quorum of only the leader. Empty if that would not be enough. */
  public List<String> leaderCommand() {
    if (!override.setsQuorumOf(roles.leader())
        || roles.followers().stream().anyMatch(override::setsQuorumOf)) {
      return List.of();
    }
    return withQuorum(recreate(List.of("--no-deps", roles.leader().name())));
  }

  private void addOutage() {
    text.paragraph();
    text.comment("The sweep stops each follower in turn, and starts it again.");
    for (Service follower : roles.followers()) {
      String name = follower.name();
      if (!roles.sharedBy(follower).isEmpty()
          || endpoints.stream().filter(each -> each.service().equals(follower)).count() > 1) {
        text.comment("The sweep does not stop " + name + ", because it runs several followers.");
      } else {
        text.set("follower.stop", compose(List.of("kill", name)));
        text.set("follower.start", compose(List.of("start", name)));
      }
    }
  }

  /** The command that starts the nodes, from the directory of the target file. */
  public List<String> up() {
    List<String> arguments = new ArrayList<>();
    if (builds) {
      arguments.add("--build");
    }
    arguments.addAll(services());
    return recreate(arguments);
  }

  private List<String> recreate(List<String> arguments) {
    // As a container's first process, Python or Node ignores SIGTERM, and uses up any timeout. A
    // copy has no data that is worth the wait.
    String timeout = inPlace ? "1" : "0";
    List<String> words =
        new ArrayList<>(List.of("up", "-d", "--force-recreate", "--timeout", timeout));
    words.addAll(arguments);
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
      List<NodeUrl> followers = own.countsFollowers() ? List.of() : urls.subList(1, urls.size());
      long longestMs = delays.isEmpty() ? 1000 : delays.get(0).maxMs().longValue();
      longestMs = Math.max(longestMs, Math.round(own.maxDelayMs().orElse(0)));
      routes = finder.find(urls.get(0), followers, Duration.ofMillis(longestMs));
      if (!delays.stream().allMatch(DelayGuess::hasUnit)) {
        deliveryMs =
            finder.deliveryMs(
                urls.get(0), followers.stream().filter(finder::responds).toList(), routes);
      }
    }
    text.paragraph();
    if (!roles.disputed().isEmpty() && !isDraft(own)) {
      text.doubt(Guess.ROLES, "the signs of the role of " + names(roles.disputed()) + " conflict.");
    }
    delay.add(deliveryMs, own);
    if (override.copiesCommand() && inPlace) {
      text.comment(
          OVERRIDE + " copies a command. If you change its flags, repeat quorate target --force.");
    }
    text.paragraph();
    addRoutes(
        routes, finder == null ? "the store is not running" : "found none on the running store");
    addDelete(finder, routes);
    return routes.read() != null;
  }

  private void addDelete(@Nullable RouteFinder finder, RouteFinder.Routes routes) {
    String write = routes.write();
    String read = routes.read();
    Optional<String> delete =
        finder == null || write == null || read == null
            ? Optional.empty()
            : finder.findDelete(urls.get(0), write, read);
    if (delete.isPresent()) {
      text.comment("The route for deletes is " + delete.get() + ".");
      text.set("delete", delete.get());
    } else if (!text.isAdopted("delete")) {
      text.comment(
          "Found no route for deletes. To have them checked, add a line such as delete = "
              + TargetFile.DELETE_EXAMPLE);
    }
  }

  private void addRoutes(RouteFinder.Routes routes, String unknown) {
    if (routes.write() == null) {
      text.comment(CHECK + "enter the write route; " + unknown + ".");
    } else if (routes.read() == null) {
      text.comment(
          CHECK + "the store accepted " + routes.write() + ", but no read found the value.");
    } else if (routes.inDoubt() && !own.values("write").contains(routes.write())) {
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
        && !text.isAdopted("follower.read")) {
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
