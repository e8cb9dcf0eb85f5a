package io.quorate.checker.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * A service of a Compose file, with its variables substituted.
 *
 * @param image what it runs: its build context and Dockerfile, or else its image
 * @param hosts the names by which other services reach it
 * @param optional whether it starts only with a profile
 */
record Service(
    String name,
    String image,
    boolean isBuilt,
    List<String> hosts,
    Map<String, String> environment,
    List<String> command,
    List<Port> ports,
    boolean usesHostNetwork,
    boolean isScaled,
    boolean optional) {

  /**
   * @param published on loopback; 0 if the port is not, or at a random number
   */
  record Port(int published, int target) {}

  /** A variable, or a flag of the command, which begins with {@code --}. */
  record Parameter(String name, String value) {
    /** The name as a variable would have it: {@code --min-delay} is {@code MIN_DELAY}. */
    String key() {
      return name.replaceFirst("^--", "").replaceAll("[.-]", "_").toUpperCase(Locale.ROOT);
    }

    boolean isFlag() {
      return name.startsWith("--");
    }

    @Override
    public String toString() {
      return name + "=" + value;
    }
  }

  /** The flags, which usually take precedence, and then the variables. */
  List<Parameter> parameters() {
    Map<String, String> all = new LinkedHashMap<>();
    for (int at = 0; at < command.size(); at++) {
      String[] flag = command.get(at).split("=", 2);
      if (flag[0].startsWith("--") && (flag.length == 2 || at + 1 < command.size())) {
        all.put(flag[0], flag.length == 2 ? flag[1] : command.get(at + 1));
      }
    }
    all.putAll(environment);
    return all.entrySet().stream()
        .map(each -> new Parameter(each.getKey(), each.getValue().strip()))
        .toList();
  }

  /** The first parameter whose key and value match these regular expressions, in any case. */
  Optional<Parameter> find(String key, String value) {
    return parameters().stream()
        .filter(each -> each.key().matches(key) && each.value().matches("(?is)" + value))
        .findFirst();
  }
}
