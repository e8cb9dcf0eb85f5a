package io.quorate.loadgen.grader.compose;

import io.quorate.command.CommandException;
import io.quorate.loadgen.grader.external.SettingsFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compose's substitution of variables, with limits on their length that Compose lacks. */
record Variables(Map<String, String> values) {
  private static final int MAX_LENGTH = 64 << 10;
  private static final int MAX_LINE = 16 << 10;

  /** A default may contain one further reference. */
  private static final Pattern REFERENCE =
      Pattern.compile(
          "\\$(?:\\$|([A-Za-z_]\\w*)|\\{(\\w+)(?:(:?)([-+?])((?:\\$\\{[^}]*+}?|[^}])*+))?})");

  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "\\s*+(?:export\\s++)?([\\w.-]++)\\s*+[=:]\\s*+(?:\"([^\"]*+)\"\\s*+|'([^']*+)'\\s*+|(.*?))(?:(?<=\\s)#.*)?");

  /** The assignments of a file such as {@code .env}; none if the file does not exist. */
  Map<String, String> read(Path file) throws CommandException {
    Map<String, String> found = new LinkedHashMap<>();
    if (!Files.isRegularFile(file)) {
      return found;
    }
    Variables known = over(Map.of());
    int number = 0;
    for (String line :
        SettingsFile.text(file.toString(), file, "file of variables").lines().toList()) {
      number++;
      if (line.length() > MAX_LINE) {
        throw CommandException.badUsage(
            file + ":" + number + ": the line is longer than 16 KiB; shorten it");
      }
      Matcher parts = ASSIGNMENT.matcher(line);
      if (parts.matches()) {
        String name = parts.group(1);
        String value =
            parts.group(3) != null
                ? parts.group(3)
                : known.fill(parts.group(2) != null ? parts.group(2) : parts.group(4).strip());
        found.put(name, value);
        known.values.put(name, values.getOrDefault(name, value));
      }
    }
    return found;
  }

  /** These variables, and the defaults that they do not override. */
  Variables over(Map<String, String> defaults) {
    Map<String, String> all = new LinkedHashMap<>(defaults);
    all.putAll(values);
    return new Variables(all);
  }

  /**
   * @throws IllegalArgumentException if the result is too long for a variable
   */
  String fill(String text) {
    AtomicInteger length = new AtomicInteger();
    return REFERENCE
        .matcher(text)
        .replaceAll(
            match -> {
              String name = match.group(1) != null ? match.group(1) : match.group(2);
              if (name == null) {
                return "\\$";
              }
              String value = values.getOrDefault(name, "");
              if (length.addAndGet(value.length()) > MAX_LENGTH) {
                throw new IllegalArgumentException(
                    "${" + name + "} expands to more than 64 KiB; shorten it");
              }
              boolean isSet =
                  ":".equals(match.group(3)) ? !value.isEmpty() : values.containsKey(name);
              return Matcher.quoteReplacement(
                  switch (Objects.requireNonNullElse(match.group(4), "")) {
                    case "-" -> isSet ? value : fill(match.group(5));
                    case "+" -> isSet ? fill(match.group(5)) : "";
                    default -> value;
                  });
            });
  }
}
