package io.quorate.loadgen.grader.grade;

import io.quorate.command.process.Launcher;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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
      Pattern.compile("(?i)error|exception|panic|fatal|failed|not found|no such file|denied");

  /** The container and the time, as Compose prints them. */
  private static final Pattern PREFIX = Pattern.compile("^\\S+ +\\| \\S+Z ");

  /** Errors that only report another one, and the frames of a stack trace. */
  private static final Pattern CONSEQUENCE =
      Pattern.compile(
          "did not complete successfully|returned a non-zero code|Build failed$|^at |^File \"|^raise |A complete log of this run|re-run Maven|\\[Help 1]$|^\\[ERROR]( For more.*| To see.*| \\[Help.*)?$");

  /** What BuildKit and Compose put before a line: a step and its time, or a container. */
  private static final Pattern ORIGIN = Pattern.compile("^(#\\d+ )?(\\d+\\.\\d+ )?(\\S+ +\\| +)?");

  /** The line of a command's output that most likely says why it failed; empty without output. */
  static String cause(String output) {
    List<String> lines =
        withoutColours(output)
            .lines()
            .filter(PROBE.asPredicate().negate())
            .map(line -> ORIGIN.matcher(line.strip()).replaceFirst("").strip())
            .filter(line -> !line.isEmpty() && !line.startsWith("Attaching to "))
            .toList();
    List<String> errors = lines.stream().filter(ERROR.asPredicate()).toList();
    List<String> causes = errors.stream().filter(CONSEQUENCE.asPredicate().negate()).toList();
    return Stream.of(causes, errors, lines)
        .filter(found -> !found.isEmpty())
        .map(found -> shorten(found.get(found.size() - 1)))
        .findFirst()
        .orElse("");
  }

  static String withoutColours(String output) {
    return output.replaceAll("\\e\\[[\\d;]*[A-Za-z]", "");
  }

  private static String shorten(String line) {
    return line.substring(0, Math.min(line.length(), MAX_ERROR_CHARS));
  }

  public static StoreLog read(Path file) {
    List<String> lines =
        Launcher.tail(file, READ_BYTES).lines().filter(PROBE.asPredicate().negate()).toList();
    List<String> errors =
        lines.stream()
            .map(line -> PREFIX.matcher(line).replaceFirst("").strip())
            .filter(ERROR.asPredicate())
            .map(StoreLog::shorten)
            .distinct()
            .toList();
    String text = String.join("\n", lines);
    return new StoreLog(
        errors.subList(Math.max(0, errors.size() - MAX_ERRORS), errors.size()),
        text.substring(Math.max(0, text.length() - END_CHARS)));
  }
}
