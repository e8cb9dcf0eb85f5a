package io.quorate.loadgen.grader.external;

import io.quorate.client.http.NodeUrl;
import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.verdict.Guess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The target file in a student's folder. It corrects what {@code grade} derives, so every setting
 * is optional. Its commands never run.
 */
public final class Corrections {
  /** The file's name in advice. The derived file is never named, because each run replaces it. */
  public static final String PLACE = "quorate.target in the store's folder";

  private static final Pattern QUORUM_NAME =
      Pattern.compile("(?<![\\w.-])(?:(-[\\w.-]++)[\\s=\"',]++|(\\w[\\w.]*+)=[\"']?)\\{w");

  /** Stand in for the required settings, so that {@link TargetFile} can validate the others. */
  private static final Map<String, String> REQUIRED =
      Map.of(
          "leader",
          "http://leader.invalid:1",
          "followers",
          "1",
          "delay",
          "0 ms",
          "write",
          TargetFile.WRITE_EXAMPLE,
          "read",
          TargetFile.READ_EXAMPLE);

  private final SettingsFile file;
  private final TargetFile parsed;
  private final String command;

  /** Reads and validates the file, if there is one. */
  public Corrections(@Nullable Path path) throws CommandException {
    file = path == null ? SettingsFile.EMPTY : new SettingsFile(path);
    parsed =
        new TargetFile(
            file.without("quorum.command", "quorum.server", "follower.stop", "follower.start")
                .withDefaults(REQUIRED),
            null);
    Setting line = file.optional("quorum.command", "quorum.server");
    if (line != null) {
      TargetFile.checkHasQuorum(line);
    }
    command = line == null ? "" : line.value();
  }

  public List<String> values(String name) {
    return file.values(name);
  }

  public boolean has(String name) {
    return !values(name).isEmpty();
  }

  /** Whether the file has all settings that a target file needs to run as it is. */
  public boolean isComplete() {
    return REQUIRED.keySet().stream().allMatch(this::has);
  }

  /** Whether the file itself marks the guess as unverified. */
  public boolean doubts(Guess guess) {
    return parsed.unverified.contains(guess);
  }

  public Optional<NodeUrl> leader() {
    return has("leader") ? Optional.of(parsed.leader) : Optional.empty();
  }

  public List<NodeUrl> followers() {
    return List.copyOf(parsed.followers);
  }

  /** Whether the file gives only the number of followers, which are then not read. */
  public boolean countsFollowers() {
    return has("followers") && parsed.followers.isEmpty();
  }

  /** The longest delay, if the file vouches for one. */
  public OptionalDouble maxDelayMs() {
    return has("delay") && !doubts(Guess.DELAY)
        ? OptionalDouble.of(parsed.topology().maxMs())
        : OptionalDouble.empty();
  }

  /** The variable or flag to which the file's command assigns the quorum. */
  public Optional<String> quorumName() {
    return QUORUM_NAME
        .matcher(command)
        .results()
        .findFirst()
        .map(name -> name.group(name.group(1) == null ? 2 : 1));
  }

  public boolean quorumCountsLeader() {
    return command.contains("{w+1}");
  }

  public Duration startup() {
    return parsed.startup;
  }

  Map<String, String> headers() {
    return parsed.headers;
  }

  @Nullable Setting success() {
    return parsed.success;
  }

  /** Whether a route may be only what a draft for a stopped store has. */
  public static boolean isExample(String route) {
    return route.equals(TargetFile.WRITE_EXAMPLE) || route.equals(TargetFile.READ_EXAMPLE);
  }

  /**
   * The routes to try for a setting. The file's own replaces the guesses; an example precedes them.
   */
  List<String> routes(String name, List<String> guesses) {
    List<String> own = values(name);
    return own.stream().allMatch(Corrections::isExample)
        ? Stream.concat(own.stream(), guesses.stream()).distinct().toList()
        : own;
  }
}
