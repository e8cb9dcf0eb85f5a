package io.quorate.checker.grade;

import io.quorate.command.process.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * What a report shows of the output of a store's build and containers.
 *
 * @param errors the last lines that look like one, each only once
 * @param end without the search for routes, whose hundreds of requests would displace all else
 */
public record StoreLog(List<String> errors, String end) {
  private static final int READ_BYTES = 1 << 20;
  private static final int END_CHARS = 16 << 10;
  private static final int MAX_ERRORS = 5;
  private static final int MAX_ERROR_CHARS = 300;
  private static final Pattern PROBE =
      Pattern.compile(
          "/openapi\\.json|\\bcode (40[045]|501), message |^(?=.*\\b(GET|POST|PUT) +\"?/).* (40[045]|415|422|501)\\b");
  private static final Pattern ERROR =
      Pattern.compile("(?i)error|exception|panic|fatal|failed|not found|no such file");

  /** The container and the time, as Compose prints them. */
  private static final Pattern PREFIX = Pattern.compile("^\\S+ +\\| \\S+Z ");

  public static StoreLog read(Path file) {
    List<String> lines =
        Launcher.tail(file, READ_BYTES).lines().filter(PROBE.asPredicate().negate()).toList();
    List<String> errors =
        lines.stream()
            .map(line -> PREFIX.matcher(line).replaceFirst("").strip())
            .filter(ERROR.asPredicate())
            .map(line -> line.substring(0, Math.min(line.length(), MAX_ERROR_CHARS)))
            .distinct()
            .toList();
    String text = String.join("\n", lines);
    return new StoreLog(
        errors.subList(Math.max(0, errors.size() - MAX_ERRORS), errors.size()),
        text.substring(Math.max(0, text.length() - END_CHARS)));
  }
}
