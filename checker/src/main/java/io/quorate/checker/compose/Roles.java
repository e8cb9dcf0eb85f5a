package io.quorate.checker.compose;

import io.quorate.command.CommandException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Which services are the leader and its followers. The most explicit sign decides. */
record Roles(Service leader, List<Service> followers) {
  private static final String LEADER = "leader|master|primary";
  private static final String FOLLOWER = "follower|replica|slave|secondary";
  private static final String ROLE = "(.*_)?(ROLE|TYPE|MODE)";
  private static final String IS_LEADER = "(IS_?)?(LEADER|MASTER|PRIMARY)";
  private static final String HELPER = "(?i).*(test|client|bench|analy|perf|load).*";

  static Roles of(Path file, List<Service> all) throws CommandException {
    List<Service> services =
        all.stream()
            .filter(service -> !service.name().matches(HELPER))
            .filter(service -> !service.optional() || all.stream().allMatch(Service::optional))
            .sorted(Comparator.comparing(Roles::sortKey))
            .toList();
    List<Service> leaders =
        firstMatch(
            services,
            List.of(
                service ->
                    service.find(ROLE, LEADER).isPresent()
                        || service.find(IS_LEADER, "true|1|yes").isPresent(),
                service -> isNamed(service, LEADER) && !isNamed(service, FOLLOWER),
                service -> service.find(".*(FOLLOWER|REPLICA).*", ".*[a-z].*").isPresent(),
                service -> service.find(".*QUORUM.*", ".*").isPresent()));
    if (leaders.size() != 1) {
      throw CommandException.badUsage(
          file
              + ": cannot tell which service is the leader; give exactly one the name leader or ROLE=leader, or write the target file by hand (see docs/learn/target.md)");
    }
    Service leader = leaders.get(0);
    List<Service> others = services.stream().filter(service -> !service.equals(leader)).toList();
    List<Service> followers =
        firstMatch(
            others,
            List.of(
                service ->
                    service.find(ROLE, FOLLOWER).isPresent()
                        || service.find(IS_LEADER, "false|0|no").isPresent()
                        || isNamed(service, FOLLOWER)
                        || (service.image().equals(leader.image())
                            && address(leader, service).isPresent()),
                service -> service.isBuilt() && address(leader, service).isPresent(),
                service -> service.image().equals(leader.image())));
    if (followers.isEmpty()) {
      throw CommandException.badUsage(
          file + ": found no follower; give each a name such as follower1, or ROLE=follower");
    }
    if (followers.stream().anyMatch(Service::isScaled)) {
      throw CommandException.badUsage(
          file
              + ": replicas of one service cannot have fixed ports; give each follower a service of its own");
    }
    return new Roles(leader, followers);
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
                    .map(Integer::valueOf)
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
