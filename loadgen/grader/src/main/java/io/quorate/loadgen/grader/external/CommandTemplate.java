package io.quorate.loadgen.grader.external;

import com.fasterxml.jackson.databind.JsonNode;
import io.quorate.charts.json.Json;
import io.quorate.command.CommandException;
import io.quorate.command.process.Launcher;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A command with placeholders: a JSON list of arguments, or words that quotes may group. Leading
 * {@code NAME=value} arguments are environment variables. No shell is involved.
 */
public record CommandTemplate(Setting setting, List<String> words) {
  private static final Pattern WORD = Pattern.compile("(?:[^\\s\"']++|\"[^\"]*\"|'[^']*')++");
  private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_]\\w*=.*");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"|'([^']*)'");

  static CommandTemplate parse(Setting setting) throws CommandException {
    List<String> words = setting.value().startsWith("[") ? fromList(setting) : fromWords(setting);
    if (words.stream().allMatch(VARIABLE.asMatchPredicate())) {
      throw setting.invalid(
          "a program to run, such as WRITE_QUORUM={w} docker compose up -d --force-recreate");
    }
    return new CommandTemplate(setting, words);
  }

  private static List<String> fromList(Setting setting) throws CommandException {
    JsonNode list = Json.parse(setting.value().getBytes(StandardCharsets.UTF_8));
    if (!list.isArray() || !list.valueStream().allMatch(JsonNode::isValueNode)) {
      throw setting.invalid("a JSON list such as [\"./restart\", \"{w}\"]");
    }
    return list.valueStream().map(JsonNode::asText).toList();
  }

  private static List<String> fromWords(Setting setting) throws CommandException {
    String line = QUOTED.matcher(setting.value()).matches() ? setting.unquoted() : setting.value();
    if (QUOTED.matcher(line).replaceAll("").matches(".*[\"'&|;<>$].*")) {
      throw setting.invalid(
          "one program and its arguments, with paired quotes; for shell syntax, write sh -c '...'");
    }
    return split(line);
  }

  /** The words of a line, which quotes may group. */
  public static List<String> split(String line) {
    return WORD.matcher(line)
        .results()
        .map(word -> QUOTED.matcher(word.group()).replaceAll("$1$2"))
        .toList();
  }

  private List<String> fill(int quorum) {
    return words.stream()
        .map(
            word ->
                Placeholders.fill(word, Placeholders.ofQuorum(quorum), UnaryOperator.identity()))
        .toList();
  }

  /**
   * Prepares the command to run in the target file's directory. A null environment is inherited.
   */
  ProcessBuilder builder(int quorum, @Nullable Map<String, String> environment) {
    List<String> filled = fill(quorum);
    List<String> command = filled.stream().dropWhile(VARIABLE.asMatchPredicate()).toList();
    ProcessBuilder builder =
        environment == null ? Launcher.builder(command) : Launcher.builder(command, environment);
    filled.stream()
        .takeWhile(VARIABLE.asMatchPredicate())
        .map(word -> word.split("=", 2))
        .forEach(pair -> builder.environment().put(pair[0], pair[1]));
    return builder.directory(setting.file().toAbsolutePath().toFile().getParentFile());
  }

  TargetException failure(String problem) {
    return new TargetException(problem + setting.advice());
  }

  String describe(int quorum) {
    return forShell(fill(quorum));
  }

  /** The words as a shell accepts them. */
  public static String forShell(List<String> words) {
    return words.stream().map(Launcher::quoted).collect(Collectors.joining(" "));
  }
}
