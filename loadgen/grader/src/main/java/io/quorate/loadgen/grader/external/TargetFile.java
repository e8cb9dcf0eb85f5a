package io.quorate.loadgen.grader.external;

import io.quorate.charts.Topology;
import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.command.Durations;
import io.quorate.loadgen.engine.flags.Flags;
import io.quorate.loadgen.grader.verdict.Guess;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The description of another store. {@code docs/learn/target.md} lists the settings. */
public final class TargetFile {
  public static final List<String> NAMES =
      List.of(
          "name",
          "leader",
          "followers",
          "delay",
          "write",
          "write.success",
          "read",
          "read.value",
          "follower.read",
          "follower.read.value",
          "delete",
          "quorum.request",
          "quorum.command",
          "quorum.server",
          "follower.stop",
          "follower.start",
          "header",
          "startup",
          "settle",
          "outage",
          "unverified",
          "note");
  public static final String WRITE_EXAMPLE =
      "POST /set {\"key\": \"{key}\", \"value\": \"{value}\"}";
  public static final String READ_EXAMPLE = "GET /get/{key}";
  public static final String DELETE_EXAMPLE = "DELETE /kv/{key}";
  private static final int MAX_FOLLOWERS = 50;
  private static final double MAX_DELAY_MS = 10_000;
  private static final Duration STARTUP = Duration.ofMinutes(2);
  private static final Duration SETTLE = Duration.ofSeconds(10);

  /** Longer than the 30 s for which a JVM caches an address, and many calls wait for a response. */
  private static final Duration OUTAGE = Duration.ofSeconds(32);

  private static final Duration MIN_PATIENCE = Duration.ofSeconds(6);

  private static final Pattern PORTS = Pattern.compile("(.*:)(\\d{1,5})\\p{Pd}(\\d{1,5})(/.*)?");
  private static final Pattern DELAY =
      Pattern.compile(
          "(?i)(?:(\\d+(?:\\.\\d+)?) *(m?s)? *(?:\\p{Pd}|to|\\.\\.) *)?(\\d+(?:\\.\\d+)?) *(m?s)");

  /**
   * How to read a node.
   *
   * @param value where the value is; null if the trial is to find it
   */
  record Read(RequestTemplate request, @Nullable Setting value) {}

  /** How the quorum is set. */
  sealed interface Quorum {}

  record ByRequest(RequestTemplate request) implements Quorum {}

  /** By a command that exits, or by one that is the store and stays in the foreground. */
  record ByCommand(CommandTemplate command, boolean foreground) implements Quorum {}

  record Fixed() implements Quorum {}

  /** Stop one follower, and start it again. Both commands exit. */
  record FollowerCommands(CommandTemplate stop, CommandTemplate start) {}

  /**
   * What a caller knows that has derived the file and started the store, and will remove the store.
   *
   * @param start how long the store took to start
   * @param environment all that the file's commands get
   * @param followers those that have responded, whether or not they can be read
   * @param comments what was found or guessed, for the report
   * @param leaderCommand sets the quorum by restarting only the leader; empty if other nodes have
   *     the setting too
   */
  public record Owner(
      Duration start,
      Map<String, String> environment,
      List<NodeUrl> followers,
      List<String> comments,
      List<String> leaderCommand) {}

  public final String name;
  final Setting leaderLine;
  public final NodeUrl leader;

  /** Empty if the file gives only their number. */
  public final List<NodeUrl> followers = new ArrayList<>();

  final RequestTemplate write;
  final @Nullable Setting success;
  final Read leaderRead;
  final Read followerRead;
  final @Nullable RequestTemplate delete;
  final Quorum quorum;

  /** One pair for each follower that can be stopped. */
  final List<FollowerCommands> followerCommands;

  final Duration startup;
  final Duration settle;

  /** For how long a stopped follower stays down while writes go on. */
  final Duration outage;

  final List<Guess> unverified = new ArrayList<>();
  final List<String> notes;

  final @Nullable Owner owner;

  private final Topology topology;
  final Map<String, String> headers = new LinkedHashMap<>();

  /** Reads and validates the file. */
  public TargetFile(Path path) throws CommandException {
    this(new SettingsFile(path), null);
  }

  /** The same for a store that the caller owns, which need not be restored after Ctrl-C. */
  public static TargetFile ownedBy(Owner owner, Path path) throws CommandException {
    return new TargetFile(new SettingsFile(path).asDerived(), owner);
  }

  TargetFile(SettingsFile file, @Nullable Owner owner) throws CommandException {
    this.owner = owner;
    for (Setting guess : file.all("unverified")) {
      unverified.add(Flags.enumValue(guess.place(), guess.value(), Guess.class));
    }
    notes = file.all("note").stream().map(Setting::unquoted).distinct().toList();
    Setting named = file.optional("name");
    name = named == null ? String.valueOf(file.file.getFileName()) : named.unquoted();
    leaderLine = file.required("leader", "http://localhost:8000");
    leader = url(leaderLine, leaderLine.unquoted());
    int count = parseFollowers(file.required("followers", "http://localhost:8001-8005"));
    topology = parseDelay(file.required("delay", "0-1000 ms"), count);
    for (Setting header : file.all("header")) {
      if (!header.unquoted().matches("[\\w-]+:[ -~]+")) {
        throw header.invalid("a field such as X-Api-Key: secret");
      }
      String[] field = header.unquoted().split(": *", 2);
      headers.put(field[0], field[1]);
    }
    Setting writeLine = file.required("write", WRITE_EXAMPLE);
    if (!Placeholders.in(writeLine.value()).equals(Set.of("key", "value"))) {
      throw writeLine.invalid("a request with {key} and {value}, such as " + WRITE_EXAMPLE);
    }
    write = new RequestTemplate(writeLine, headers, WRITE_EXAMPLE);
    success = file.optional("write.success");
    leaderRead =
        new Read(parseRead(file.required("read", READ_EXAMPLE)), file.optional("read.value"));
    Setting ownRead = file.optional("follower.read");
    Setting ownValue = file.optional("follower.read.value");
    followerRead =
        ownRead == null
            ? new Read(leaderRead.request(), ownValue == null ? leaderRead.value() : ownValue)
            : new Read(parseRead(ownRead), ownValue);
    quorum = parseQuorum(file.optional("quorum.request", "quorum.command", "quorum.server"));
    Setting deleteLine = file.optional("delete");
    delete = deleteLine == null ? null : parseDelete(deleteLine);
    followerCommands = parseFollowerCommands(file);
    startup = duration(file.optional("startup"), STARTUP);
    settle = duration(file.optional("settle"), SETTLE.plus(longestDelay().multipliedBy(count)));
    Duration givenOutage = duration(file.optional("outage"), OUTAGE);
    // A student's file must not hide a fault that comes late.
    outage = owner == null ? givenOutage : Collections.max(List.of(givenOutage, OUTAGE));
  }

  private static NodeUrl url(Setting setting, String text) throws CommandException {
    NodeUrl url = NodeUrl.parseWithPath(text.contains("://") ? text : "http://" + text);
    if (url == null) {
      throw CommandException.flag(
          setting.place() + ": " + setting.name(), text, NodeUrl.EXPECTED_FORMAT);
    }
    return url;
  }

  /** Collects the followers' URLs, and returns how many followers there are. */
  private int parseFollowers(Setting setting) throws CommandException {
    if (setting.unquoted().matches("\\d+")) {
      return Flags.integer(setting.place() + ": followers", setting.unquoted(), 1, MAX_FOLLOWERS);
    }
    String list = setting.value().replaceFirst("^\\[(.*)]$", "$1");
    for (String word :
        Pattern.compile("[^ ,;\"']+")
            .matcher(list)
            .results()
            .map(match -> match.group())
            .toList()) {
      Matcher ports = PORTS.matcher(word);
      if (!ports.matches()) {
        followers.add(url(setting, word));
        continue;
      }
      int first = Integer.parseInt(ports.group(2));
      int last = Integer.parseInt(ports.group(3));
      if (last < first || last - first >= MAX_FOLLOWERS) {
        throw setting.invalid("a range of at most " + MAX_FOLLOWERS + " ports, such as 8001-8005");
      }
      for (int port = first; port <= last; port++) {
        followers.add(
            url(setting, ports.group(1) + port + Objects.requireNonNullElse(ports.group(4), "")));
      }
    }
    if (followers.isEmpty()
        || followers.size() > MAX_FOLLOWERS
        || followers.contains(leader)
        || Set.copyOf(followers).size() < followers.size()) {
      throw setting.invalid("1 to " + MAX_FOLLOWERS + " different URLs, without the leader's");
    }
    return followers.size();
  }

  private static Topology parseDelay(Setting setting, int followers) throws CommandException {
    Matcher range = DELAY.matcher(setting.unquoted());
    if (range.matches()) {
      double maxMs = milliseconds(range.group(3), range.group(4));
      double minMs =
          range.group(1) == null
              ? maxMs
              : milliseconds(
                  range.group(1), Objects.requireNonNullElse(range.group(2), range.group(4)));
      if (minMs <= maxMs && maxMs <= MAX_DELAY_MS) {
        return Topology.uniform(followers, minMs, maxMs);
      }
    }
    throw setting.invalid("a range with a unit, up to 10 s, such as 0-1000 ms or 0.1-1 ms");
  }

  private static double milliseconds(String number, String unit) {
    return new BigDecimal(number).movePointRight(unit.equalsIgnoreCase("s") ? 3 : 0).doubleValue();
  }

  private RequestTemplate parseRead(Setting setting) throws CommandException {
    if (!Set.of("key").containsAll(Placeholders.in(setting.value()))) {
      throw setting.invalid("no placeholder but {key}");
    }
    return new RequestTemplate(setting, headers, READ_EXAMPLE);
  }

  private RequestTemplate parseDelete(Setting setting) throws CommandException {
    if (!Placeholders.in(setting.value()).equals(Set.of("key"))) {
      throw setting.invalid("a request with {key}, such as " + DELETE_EXAMPLE);
    }
    return new RequestTemplate(setting, headers, DELETE_EXAMPLE);
  }

  private static List<FollowerCommands> parseFollowerCommands(SettingsFile file)
      throws CommandException {
    List<Setting> stops = file.all("follower.stop");
    List<Setting> starts = file.all("follower.start");
    if (stops.size() != starts.size()) {
      throw CommandException.badUsage(
          file.file
              + (stops.size() < starts.size()
                  ? ": follower.stop is missing; add a line such as follower.stop = docker compose kill follower1 for each follower.start"
                  : ": follower.start is missing; add a line such as follower.start = docker compose start follower1 for each follower.stop"));
    }
    List<FollowerCommands> pairs = new ArrayList<>();
    for (int at = 0; at < stops.size(); at++) {
      pairs.add(
          new FollowerCommands(
              CommandTemplate.parse(stops.get(at)), CommandTemplate.parse(starts.get(at))));
    }
    return pairs;
  }

  private Quorum parseQuorum(@Nullable Setting setting) throws CommandException {
    if (setting == null) {
      return new Fixed();
    }
    checkHasQuorum(setting);
    return setting.name().equals("quorum.request")
        ? new ByRequest(new RequestTemplate(setting, headers, "POST /config {\"quorum\": {w}}"))
        : new ByCommand(CommandTemplate.parse(setting), setting.name().equals("quorum.server"));
  }

  static void checkHasQuorum(Setting setting) throws CommandException {
    if (Collections.disjoint(Placeholders.in(setting.value()), Placeholders.ofQuorum(1).keySet())) {
      throw setting.invalid("{w} where the quorum goes, or {w+1} if the store counts its leader");
    }
  }

  private static Duration duration(@Nullable Setting setting, Duration preset)
      throws CommandException {
    return setting == null
        ? preset
        : Durations.parse(
            setting.place() + ": " + setting.name(),
            setting.unquoted().replace(" ", ""),
            Flags.MAX_TIMEOUT);
  }

  /**
   * For a report: the requests that the store gets. Leaves out the headers, which may be secret.
   */
  public List<String> setup() {
    List<String> lines = new ArrayList<>();
    Stream.of(write, leaderRead.request(), followerRead.request())
        .map(request -> request.setting().text())
        .distinct()
        .forEach(lines::add);
    if (delete != null) {
      lines.add(delete.setting().text());
    }
    if (quorum instanceof ByRequest by) {
      lines.add(by.request().setting().text());
    }
    lines.add("The test values are fruit names, such as " + Trial.VALUE + ".");
    if (owner != null) {
      lines.addAll(owner.comments());
    }
    return lines;
  }

  /** The followers, with the delay that the store injects. */
  public Topology topology() {
    return topology;
  }

  /** How long a write of the history may take. The store's own timeout must be able to expire. */
  Duration patience() {
    return Collections.max(List.of(MIN_PATIENCE, settle.multipliedBy(2)));
  }

  Duration longestDelay() {
    return Duration.ofNanos(Math.round(topology.maxMs() * 1e6));
  }

  /** The expected duration of a change of the quorum. A container takes about a second. */
  double restartSeconds() {
    if (!(quorum instanceof ByCommand by)) {
      return 0;
    }
    if (owner != null) {
      return owner.start().toMillis() / 1e3;
    }
    return by.command().setting().value().contains("compose") ? topology.followers() + 2 : 1;
  }

  /** Whether setting the quorum may restart the store. */
  public boolean restarts() {
    return quorum instanceof ByCommand;
  }
}
