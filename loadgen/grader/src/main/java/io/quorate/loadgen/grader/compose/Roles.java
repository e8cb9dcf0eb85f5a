package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Which services are the leader and its followers, by the sum of all signs.
 *
 * @param disputed other services, which show a sign of either role
 */
record Roles(Service leader, List<Service> followers, List<Service> disputed) {
  private static final String LEADER = "leader|master|primary";
  private static final String FOLLOWER = "follower|replica|slave|secondary";
  private static final String ROLE = "(.*_)?(ROLE|TYPE|MODE)";
  private static final String IS_LEADER = "(IS_?)?(LEADER|MASTER|PRIMARY)";
  private static final String HELPER = "(?i)(.*[^a-z])?((py)?test|client|bench|analy|perf|load).*";

  static Roles of(Path file, List<Service> all) throws CommandException {
    return of(file, all, List.of(), List.of());
  }

  /** Guesses only the roles that are not given. */
  static Roles of(
      Path file, List<Service> all, List<Endpoint> givenLeader, List<Endpoint> givenFollowers)
      throws CommandException {
    Roles roles = find(file, all, givenLeader, givenFollowers);
    if (roles.followers.stream().anyMatch(Service::isScaled)) {
      throw CommandException.badUsage(
          file
              + ": replicas of one service cannot have fixed ports; give each follower a service of its own");
    }
    return roles;
  }

  /** Whether a text, which need not be valid YAML, has a word for each role. */
  static boolean areMentionedIn(String text) {
    return Stream.of(LEADER, FOLLOWER)
        .allMatch(role -> Pattern.compile(role, Pattern.CASE_INSENSITIVE).matcher(text).find());
  }

  /** As {@link #of}, but also finds followers that cannot be checked. */
  static Roles find(
      Path file, List<Service> all, List<Endpoint> givenLeader, List<Endpoint> givenFollowers)
      throws CommandException {
    List<Service> given = givenFollowers.stream().map(Endpoint::service).distinct().toList();
    List<Service> services = all.stream().sorted(Comparator.comparing(Roles::sortKey)).toList();
    Service leader =
        givenLeader.isEmpty()
            ? guessLeader(file, services.stream().filter(each -> !given.contains(each)).toList())
            : givenLeader.get(0).service();
    if (given.contains(leader)) {
      throw CommandException.badUsage(
          file
              + ": the target file makes "
              + leader.name()
              + " both the leader and a follower; give the leader a service of its own");
    }
    List<Service> others = services.stream().filter(service -> !service.equals(leader)).toList();
    Predicate<Service> listed = service -> address(leader, service).isPresent();
    Predicate<Service> alike = service -> service.image().equals(leader.image());
    Predicate<Service> noHelper = service -> !service.name().matches(HELPER);
    Predicate<Service> marked =
        noHelper.and(
            service ->
                declaresFollower(service)
                    || (isNamed(service, FOLLOWER) && service.isBuilt() == leader.isBuilt()));
    List<Service> followers =
        !given.isEmpty()
            ? given
            : firstMatch(
                others,
                List.of(
                    listed.and(marked.or(alike)),
                    marked,
                    listed.and(Service::isBuilt),
                    noHelper.and(alike.or(service -> isNamed(service, FOLLOWER)))));
    if (followers.isEmpty()) {
      throw CommandException.badUsage(
          file
              + ": found no follower; give each a name such as follower1, or ROLE=follower, or name them in a "
              + TargetDraft.TARGET
              + " (see docs/learn/target.md)");
    }
    Predicate<Service> rival =
        service ->
            givenLeader.isEmpty()
                && ((declaresLeader(service) && !declaresLeader(leader))
                    || (isNamedLeader(service) && !isNamedLeader(leader)));
    Predicate<Service> leftOut =
        marked.and(service -> given.isEmpty() && !followers.contains(service));
    return new Roles(
        leader, followers, others.stream().filter(noHelper.and(rival).or(leftOut)).toList());
  }

  private static Service guessLeader(Path file, List<Service> services) throws CommandException {
    int best = services.stream().mapToInt(Roles::leaderScore).max().orElse(0);
    List<Service> leaders = services.stream().filter(each -> leaderScore(each) == best).toList();
    if (leaders.size() != 1 || best <= 0) {
      throw CommandException.badUsage(
          file
              + ": cannot tell which service is the leader; give exactly one the name leader or ROLE=leader, or name it in a "
              + TargetDraft.TARGET
              + " (see docs/learn/target.md)");
    }
    return leaders.get(0);
  }

  private static int leaderScore(Service service) {
    return (declaresLeader(service) ? 4 : 0)
        + (isNamedLeader(service) ? 3 : 0)
        + (service.has(".*(FOLLOWER|REPLICA).*", ".*[a-z].*") ? 2 : 0)
        + (service.has(".*QUORUM.*", ".*") ? 2 : 0)
        - (declaresFollower(service) || service.name().matches(HELPER) ? 4 : 0);
  }

  private static boolean declaresLeader(Service service) {
    return service.has(ROLE, LEADER) || service.has(IS_LEADER, "true|1|yes");
  }

  private static boolean declaresFollower(Service service) {
    return service.has(ROLE, FOLLOWER) || service.has(IS_LEADER, "false|0|no");
  }

  private static boolean isNamedLeader(Service service) {
    return isNamed(service, LEADER) && !isNamed(service, FOLLOWER);
  }

  /** Sorts follower2 before follower10. */
  private static String sortKey(Service service) {
    return Pattern.compile("\\d+")
        .matcher(service.name())
        .replaceAll(
            number -> "0".repeat(Math.max(0, 9 - number.group().length())) + number.group());
  }

  private static boolean isNamed(Service service, String role) {
    return service.name().matches("(?i).*(" + role + ")(?!t(ion|ed)).*");
  }

  private static List<Service> firstMatch(List<Service> services, List<Predicate<Service>> signs) {
    return signs.stream()
        .map(sign -> services.stream().filter(sign).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .orElse(List.of());
  }

  /** The port, or an empty text, with which one service's parameters name another. */
  static Optional<String> address(Service from, Service to) {
    return from.parameters().stream()
        .flatMap(each -> addresses(each, to))
        .max(Comparator.comparingInt(String::length));
  }

  private static Stream<String> addresses(Service.Parameter parameter, Service to) {
    return to.hosts().stream()
        .map(
            host ->
                Pattern.compile(
                    "(?<![\\w.-])" + Pattern.quote(host) + "(?::(\\d{1,5}))?(?![\\w.-])"))
        .flatMap(host -> host.matcher(parameter.value()).results())
        .map(match -> match.group(1) == null ? "" : match.group(1));
  }

  /** The ports of a service that runs several of the leader's followers; otherwise none. */
  List<Integer> sharedBy(Service node) {
    return leader.parameters().stream()
        .map(
            each ->
                addresses(each, node)
                    .filter(port -> !port.isEmpty())
                    .map(ComposeFile::port)
                    .distinct()
                    .toList())
        .filter(ports -> ports.size() > 1 && followers.contains(node))
        .findFirst()
        .orElse(List.of());
  }

  /** The leader, then the followers. */
  List<Service> nodes() {
    return Stream.concat(Stream.of(leader), followers.stream()).toList();
  }
}
