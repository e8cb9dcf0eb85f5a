package io.quorate.loadgen.grader.compose;

import io.quorate.loadgen.grader.external.CommandTemplate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A service of a Compose file, with its variables substituted.
 *
 * @param image what it runs: its build context and Dockerfile, or else its image
 * @param hosts the names by which other services reach it
 * @param commands the words of its entrypoint and its command, by those keys
 */
record Service(
    String name,
    String image,
    boolean isBuilt,
    List<String> hosts,
    Map<String, String> environment,
    Map<String, List<String>> commands,
    List<Port> ports,
    boolean usesHostNetwork,
    boolean isScaled) {

  /**
   * @param published on loopback; 0 if the port is not, or at a random number
   */
  record Port(int published, int target) {}

  /** A variable, or a flag of the command, which begins with a hyphen. */
  record Parameter(String name, String value) {
    /** The name as a variable would have it: {@code --min-delay} is {@code MIN_DELAY}. */
    String key() {
      return name.replaceFirst("^--?", "").replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }

    boolean isFlag() {
      return name.startsWith("-");
    }

    @Override
    public String toString() {
      return name + "=" + value;
    }
  }

  /** The words of the commands, with a shell's script split into its own. */
  List<String> words() {
    List<String> words = new ArrayList<>();
    for (String word : commands.values().stream().flatMap(List::stream).toList()) {
      boolean isScript = !words.isEmpty() && words.get(words.size() - 1).matches("-\\w?c");
      words.addAll(isScript ? CommandTemplate.split(word) : List.of(word));
    }
    return words;
  }

  /** The flags, which usually take precedence, and then the variables. */
  List<Parameter> parameters() {
    List<String> command = words();
    Map<String, String> all = new LinkedHashMap<>();
    for (int at = 0; at < command.size(); at++) {
      String[] flag = command.get(at).split("=", 2);
      if (flag[0].matches("-[a-z-].+") && (flag.length == 2 || at + 1 < command.size())) {
        all.put(flag[0], flag.length == 2 ? flag[1] : command.get(at + 1));
      }
    }
    all.putAll(environment);
    return all.entrySet().stream()
        .map(each -> new Parameter(each.getKey(), each.getValue().strip()))
        .toList();
  }

  /** The parameters whose key and value match these regular expressions, in any case. */
  List<Parameter> findAll(String key, String value) {
    return parameters().stream()
        .filter(each -> each.key().matches(key) && each.value().matches("(?is)" + value))
        .toList();
  }

  boolean has(String key, String value) {
    return !findAll(key, value).isEmpty();
  }
}
