package io.quorate.cli.job;

import io.quorate.command.Base64Text;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives a job what it would have inherited without the launcher and the JVM in between. */
final class CallerContext {
  /** The launcher saves a variable that it changes under this prefix; empty means unset. */
  private static final String SAVED = "QUORATE_SAVED_";

  /** On Linux, the launcher's /proc/PID/environ in Base64, as its shell drops some variables. */
  private static final String SAVED_ENVIRON = SAVED + "ENVIRON";

  private static final Pattern VARIABLE = Pattern.compile("([^=\0]+)=([^\0]*)");
  private static final Pattern DESCRIPTOR =
      Pattern.compile("(.*[=@])?/(?:dev|proc/self)/fd/([1-9][0-9]+|[3-9])");

  private CallerContext() {}

  /** Changes only what differs, because an untouched variable keeps bytes that are not text. */
  static void restore(Map<String, String> environment) {
    String saved = environment.getOrDefault(SAVED_ENVIRON, "");
    Map<String, String> original = saved.isEmpty() ? undoChanges(environment) : decode(saved);
    environment.keySet().removeIf(name -> !original.containsKey(name));
    environment.forEach(original::remove);
    environment.putAll(original);
  }

  private static Map<String, String> undoChanges(Map<String, String> current) {
    Map<String, String> original = new HashMap<>(current);
    original.keySet().removeIf(name -> name.startsWith(SAVED) || name.equals("QUORATE_COMMAND"));
    current.forEach(
        (name, value) -> {
          if (name.startsWith(SAVED) && !name.equals(SAVED_ENVIRON)) {
            original.compute(
                name.substring(SAVED.length()), (key, old) -> value.isEmpty() ? null : value);
          }
        });
    return original;
  }

  /** Uses the character set in which the JDK has decoded the current variables. */
  private static Map<String, String> decode(String environ) {
    Charset charset =
        Runtime.version().feature() <= 17
            ? Charset.defaultCharset()
            : Charset.forName(System.getProperty("sun.jnu.encoding"));
    byte[] bytes = Objects.requireNonNull(Base64Text.tryDecodeLines(environ), SAVED_ENVIRON);
    Map<String, String> variables = new HashMap<>();
    VARIABLE
        .matcher(new String(bytes, charset))
        .results()
        .forEach(variable -> variables.putIfAbsent(variable.group(1), variable.group(2)));
    return variables;
  }

  /**
   * Java closes a child's descriptors above 2. If the argument names an inherited pipe, as from a
   * shell's process substitution, returns a path by which the child can open that pipe on Linux.
   */
  static String resolveDescriptor(String argument) {
    Matcher descriptor = DESCRIPTOR.matcher(argument);
    if (!descriptor.matches()) {
      return argument;
    }
    String path = "/proc/" + ProcessHandle.current().pid() + "/fd/" + descriptor.group(2);
    try {
      boolean pipe = Files.readSymbolicLink(Path.of(path)).toString().startsWith("pipe:");
      return pipe ? descriptor.replaceFirst("$1" + path) : argument;
    } catch (IOException notOpen) {
      return argument;
    }
  }
}
